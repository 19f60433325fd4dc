var W=2*Math.PI,N=(e,t)=>Math.max(1.5,e.radius*Math.min(1.4,Math.sqrt(t.scale))),E=e=>e.edges.length>1500;function U(e,t){let{width:o,height:n,ratio:r,colours:s,
layout:i,selected:a}=t;e.setTransform(r,0,0,r,0,0),e.fillStyle=s.panel,e.fillRect(0,0,o,n);let f=new Set;for(let u of a)i.find(u)&&f.add(i.find(u));let c=t.main?
i.edges.filter(u=>u.source.id===t.main||u.target.id===t.main):[];for(let u of c)f.add(u.source).add(u.target);if(E(i)||t.eye.scale<.4)le(e,t);else for(let u of i.
edges)c.includes(u)||K(e,t,u,!1);for(let u of c)K(e,t,u,!0);ce(e,t);let d=[...t.panels],h=i.edges.length<=150?i.edges:i.edges.filter(u=>u.isStory),y=i.edges.length<=
150/4;if(y||Q(e,t,f,d),!E(i)&&t.isStill)for(let u of new Set([...c,...h]))fe(e,t,u,c.includes(u),d);y&&Q(e,t,f,d)}function le(e,{layout:t,eye:o,colours:n,width:r,
height:s,isStill:i}){e.strokeStyle=n.edge,e.globalAlpha=E(t)?.35:1,e.lineWidth=.8;let{scale:a,x:f,y:c}=o,d=i?1:Math.ceil(t.edges.length/6e3);for(let h=0;h<t.edges.
length;h+=200*d){e.beginPath();for(let y=h;y<h+200*d&&y<t.edges.length;y+=d){let{source:u,target:g}=t.edges[y],[x,M,w,m]=[u.x*a+f,u.y*a+c,g.x*a+f,g.y*a+c];x<0&&
w<0||M<0&&m<0||x>r&&w>r||M>s&&m>s||(e.moveTo(x,M),e.lineTo(w,m))}e.stroke()}e.globalAlpha=1}function V({source:e,target:t},o){let[n,r,s,i]=[e.x*o.scale+o.x,e.y*
o.scale+o.y,t.x*o.scale+o.x,t.y*o.scale+o.y],a=Math.hypot(s-n,i-r)||1,[f,c]=[(s-n)/a,(i-r)/a],[d,h]=[N(e,o)+2,N(t,o)+4];return{ax:n+f*d,ay:r+c*d,bx:s-f*h,by:i-c*
h,length:a-d-h,angle:Math.atan2(c,f)}}function K(e,{eye:t,colours:o},n,r){let{ax:s,ay:i,bx:a,by:f,length:c,angle:d}=V(n,t);e.strokeStyle=r?o.go:n.isStory?o.dim:
o.edge,n.source===n.target&&(e.lineWidth=1,e.beginPath(),e.arc(s,i-N(n.source,t)-8,13,0,W),e.stroke()),!(c<2)&&(e.lineWidth=r?1.7:n.isStory?1.5:1,n.isStory&&!r&&
e.setLineDash([4,3]),e.beginPath(),e.moveTo(s,i),e.lineTo(a,f),e.stroke(),e.setLineDash([]),e.fillStyle=e.strokeStyle,e.beginPath(),e.moveTo(a+Math.cos(d)*1.5,f+
Math.sin(d)*1.5),e.lineTo(a-5.5*Math.cos(d-.42),f-5.5*Math.sin(d-.42)),e.lineTo(a-5.5*Math.cos(d+.42),f-5.5*Math.sin(d+.42)),e.fill())}function ce(e,t){let{layout:o,
eye:n,colours:r,width:s,height:i,selected:a,pointed:f}=t,c=new Map;for(let d of o.nodes){let[h,y]=[d.x*n.scale+n.x,d.y*n.scale+n.y];if(h<-20||y<-20||h>s+20||y>i+
20)continue;let u=c.get(d.group);u?u.push(d):c.set(d.group,[d])}for(let[d,h]of c){e.fillStyle=r.groups[d%r.groups.length],e.beginPath();for(let y of h){let[u,g,
x]=[y.x*n.scale+n.x,y.y*n.scale+n.y,N(y,n)];e.moveTo(u+x,g),e.arc(u,g,x,0,W)}e.fill(),!E(o)&&(e.strokeStyle=r.panel,e.lineWidth=1.5,e.stroke())}for(let d of new Set(
[...a,f])){let h=d?o.find(d):void 0;h&&(e.strokeStyle=r.go,e.lineWidth=a.has(h.id)?2:1,e.beginPath(),e.arc(h.x*n.scale+n.x,h.y*n.scale+n.y,N(h,n)+4,0,W),e.stroke())}}
function Q(e,t,o,n){let{layout:r,eye:s,colours:i,width:a,height:f,selected:c,pointed:d,isStill:h}=t,y=r.nodes.filter(m=>{let[P,v]=[m.x*s.scale+s.x,m.y*s.scale+s.
y];return P>0&&v>0&&P<a&&v<f}),u=m=>m.weight===void 0?m.degree:1e3*m.weight,g=m=>(m.id===d?4e6:0)+(c.has(m.id)?2e6:0)+(o.has(m)?1e6:0)+u(m),M=(y.length>3e3&&!h?
y.filter(m=>g(m)>30):y).sort((m,P)=>g(P)-g(m)).slice(0,h&&y.length<=1e3?150:40);if(y.length<=400)for(let m of y){let[P,v,p]=[m.x*s.scale+s.x,m.y*s.scale+s.y,N(m,
s)+1];n.push({left:P-p,right:P+p,top:v-p,bottom:v+p})}let w=M.map(u)[Math.floor(M.length/3)]??0;e.lineJoin="round",e.lineWidth=3,e.strokeStyle=i.panel,e.textBaseline=
"alphabetic";for(let m of M){let P=c.has(m.id)||m.id===d||u(m)>Math.max(2,w);e.font=`${P?600:400} ${c.has(m.id)?12:11}px ${t.font}`;let v=m.label.length>32?`${m.
label.slice(0,30)}\u2026`:m.label,p=de(e.measureText(v).width,m,t,n,c.has(m.id)||m.id===d||r.nodes.length<=20);p&&(e.fillStyle=P||o.has(m)?i.ink:i.dim,e.strokeText(
v,p.left,p.bottom-3),e.fillText(v,p.left,p.bottom-3))}}function de(e,t,{eye:o,width:n,height:r},s,i){let[a,f,c]=[t.x*o.scale+o.x,t.y*o.scale+o.y,N(t,o)],d=[[a-e/
2,f+c+15],[a-e/2,f-c-2],[a+c+5,f+7],[a-c-5-e,f+7],[a+c,f+c+12],[a-c-e,f+c+12]];for(let[u,g]of d){let x={left:u,right:u+e,top:g-13,bottom:g};if(u>4&&x.right<n-4&&
g<r-2&&!s.some(w=>X(w,x)))return s.push(x),x}let[h,y]=d[0];return i?{left:h,right:h+e,top:y-13,bottom:y}:void 0}var X=(e,t)=>e.left<t.right&&e.right>t.left&&e.top<
t.bottom&&e.bottom>t.top;function fe(e,{eye:t,colours:o,font:n},r,s,i){let{ax:a,ay:f,bx:c,by:d,length:h,angle:y}=V(r,t);e.font=`400 10px ${n}`;let u=e.measureText(
r.name).width,g=r.source===r.target;if(h<u-6&&!g)return;let[x,M]=[(a+c)/2,(f+d)/2-(g?N(r.source,t)+22:0)],w=Math.abs(y)>Math.PI/2?y+Math.PI:y,[m,P]=[Math.cos(w),
Math.sin(w)],v=T=>Array.from({length:Math.ceil(u/8)},(G,C)=>{let J=8*C+4-u/2,[_,H]=[x+J*m-T*P,M+J*P+T*m];return{left:_-4,right:_+4,top:H-4,bottom:H+4}}),p=[-7,7].
find(T=>!v(T).some(G=>i.some(C=>X(C,G))));p!==void 0&&(i.push(...v(p)),e.save(),e.translate(x,M),e.rotate(w),e.lineWidth=3,e.strokeStyle=o.panel,e.fillStyle=s?o.
go:o.dim,e.strokeText(r.name,-u/2,p+3),e.fillText(r.name,-u/2,p+3),e.restore())}import{forceCollide as he,forceLink as me,forceManyBody as ye,forceSimulation as ge}from"../lib/d3-force.js";function Y(e,t){let o=new Map(e.map(s=>[s,[]]));for(let{source:s,target:i}of t)o.get(s).push(i),o.get(i).push(s);let n=new Map,r=[];for(let s of[...e].sort((i,a)=>a.
degree-i.degree)){if(n.has(s))continue;let i={nodes:[s],edges:[],x:0,y:0},a=[-1];n.set(s,i);for(let[f,c]of i.nodes.entries())for(let d of o.get(c))n.has(d)||(n.
set(d,i),i.nodes.push(d),a.push(f));ue(i.nodes,a);for(let f of i.nodes)[i.x,i.y]=[i.x+f.x/i.nodes.length,i.y+f.y/i.nodes.length];r.push(i)}for(let s of t)s.source!==
s.target&&n.get(s.source).edges.push(s);return r.sort((s,i)=>i.nodes.length-s.nodes.length)}function ue(e,t){let o=e.map(()=>1);for(let s=e.length-1;s>0;s--)o[t[s]]+=
o[s];let n=[0],r=e.find(s=>!isNaN(s.x));isNaN(e[0].x)&&Object.assign(e[0],{x:(r?.x??0)+30,y:(r?.y??0)+30});for(let s=1;s<e.length;s++){let i=e[t[s]];n[s]=n[t[s]],
n[t[s]]+=o[s];let a=2*Math.PI*(n[s]+o[s]/2)/e.length;isNaN(e[s].x)&&Object.assign(e[s],{x:i.x+50*Math.cos(a),y:i.y+50*Math.sin(a)})}}function Z(e,t,o){let n=e.map(
c=>{let[d,h]=[c.nodes.map(g=>g.x),c.nodes.map(g=>g.y)],[y,u]=[Math.min(...d),Math.min(...h)];return{part:c,left:y,top:u,width:Math.max(...d)-y+o,height:Math.max(
...h)-u+o}}),r=n[0],s=Math.max(r.width,Math.sqrt(1.2*t*n.reduce((c,d)=>c+d.width*d.height,0))),[i,a,f]=[0,0,0];for(let c of n){i>0&&i+c.width>s&&([i,a]=[f<r.height?
r.width:0,Math.max(f,a)]),i+c.width>s&&i>0&&([i,a]=[0,Math.max(f,r.height)]);for(let d of[c.part,...c.part.nodes])[d.x,d.y]=[d.x+i-c.left,d.y+a-c.top];i+=c.width,
c!==r&&(f=Math.max(f,a+c.height))}}var ee=400,xe=250,te=.02,O=class{nodes=[];edges=[];byID=new Map;parts=[];ratio=1.5;isArranged=!1;set(t,o){let n=this.byID,r=!t.some(s=>n.has(s.id));this.byID=new Map(
t.map(s=>[s.id,{...n.get(s.id)??{x:NaN,y:NaN},...s,weight:s.weight,degree:0,radius:0}])),this.nodes=[...this.byID.values()],this.edges=o.map(({from:s,to:i,name:a})=>{
let[f,c]=[this.byID.get(s),this.byID.get(i)];return f.degree++,c.degree++,{source:f,target:c,name:a,isStory:f.group===c.group}});for(let s of this.nodes)s.radius=
this.radiusOf(s);this.parts=Y(this.nodes,this.edges);for(let s of this.parts)s.nodes.length>1&&(s.simulation=this.simulate(s).alpha(r?1:.4));return this.isArranged=
!1,this.step(this.nodes.length<=ee&&r?xe:0),r}get isLarge(){return this.nodes.length>1e3}radiusOf({degree:t,weight:o}){return o!==void 0?(this.isLarge?2:4)+14*Math.
sqrt(o):this.isLarge?2+Math.sqrt(t):5+Math.min(9,Math.sqrt(t)*1.7)}simulate(t){let{isLarge:o}=this,n=a=>Math.max(a.isStory?110:74,40+5*Math.min(40,a.name.length)),
r=me(t.edges).distance(a=>o?40:n(a));o&&t.edges.length>1.5*t.nodes.length&&r.strength(.15);let s=ye().strength(o?-60:-380).distanceMax(o?1/0:420).theta(o?1.2:.9),
i=a=>{for(let f of t.nodes)[f.vx,f.vy]=[f.vx+(t.x-f.x)*.045*a,f.vy+(t.y-f.y)*.07*a]};return ge(t.nodes).stop().force("links",r).force("charge",s).force("centre",
i).force("room",o?null:he(a=>a.radius+13)).alphaDecay(o?.06:.0228)}get isMoving(){return this.parts.some(t=>t.simulation&&t.simulation.alpha()>te)}step(t){let o=performance.
now()+t;for(;this.isMoving&&performance.now()<o;)for(let{simulation:n}of this.parts)n&&n.alpha()>te&&n.tick();this.parts.length>1&&!this.isArranged&&Z(this.parts,
this.ratio,this.isLarge?45:110)}hold(t,o,n){if(t.fx=o,t.fy=n,o===null||n===null)return;[t.x,t.y,this.isArranged]=[o,n,!0];let r=this.parts.find(s=>s.nodes.includes(
t))?.simulation;r?.alpha(Math.max(r.alpha(),.15))}find(t){return this.byID.get(t)}turn(t,o,n){if(t>0&&(this.ratio=t/o),this.step(0),this.parts.length>1||this.nodes.
length<2||this.nodes.length>ee)return;let r=this.nodes.map(i=>[i.x,i.y]),s={cost:1/0,places:r};for(let i of[1,-1])for(let a=0;a<360;a+=15){let[f,c]=[Math.cos(a*
Math.PI/180),Math.sin(a*Math.PI/180)],d=be(r.map(([g,x])=>[(g*f-x*c)*i,g*c+x*f]),t/o),h=oe(A(d),t,o),u=d.filter(([g,x])=>n.some(M=>q(M,g*h.scale+h.x,x*h.scale+h.
y))).length*.15-h.scale;u<s.cost&&(s={cost:u,places:d})}this.nodes.forEach((i,a)=>[i.x,i.y]=[s.places[a][0],s.places[a][1]])}fit(t,o){return oe(A(this.nodes.map(
n=>[n.x,n.y])),t,o)}};function be(e,t){let o=A(e),n=t*(o.bottom-o.top+1)/(o.right-o.left+1),r=Math.sqrt(Math.min(1.7,Math.max(1/1.7,n)));return e.map(([s,i])=>[
s*r,i/r])}function A(e){let t={left:1/0,top:1/0,right:-1/0,bottom:-1/0};for(let[o,n]of e)t.left=Math.min(t.left,o),t.right=Math.max(t.right,o),t.top=Math.min(t.
top,n),t.bottom=Math.max(t.bottom,n);return t}function oe(e,t,o){if(e.left===1/0)return{scale:1,x:t/2,y:o/2};let n={side:Math.min(64,t/8),top:32,bottom:56},r=Math.
min(1.5,(t-2*n.side)/(e.right-e.left+1),(o-n.top-n.bottom)/(e.bottom-e.top+1));return{scale:r,x:t/2-r*(e.left+e.right)/2,y:(o+n.top-n.bottom)/2-r*(e.top+e.bottom)/
2}}var q=(e,t,o)=>t>e.left&&t<e.right&&o>e.top&&o<e.bottom;function R(e,t,o,n){let r,s=1/0;for(let i of e.nodes){let a=Math.hypot(i.x*t.scale+t.x-o,i.y*t.scale+t.y-n)-N(i,t);a<Math.min(6,s)&&([r,s]=[i,a])}return r}function ne(e,t,o,n){
if(!t)return e.nodes.reduce((i,a)=>a.degree>i.degree?a:i,e.nodes[0]);let r,s=1/0;for(let{source:i,target:a}of e.edges){let f=i===t?a:a===t?i:void 0;if(!f)continue;
let[c,d]=[f.x-t.x,f.y-t.y],h=Math.hypot(c,d),y=(c*o+d*n)/h;y>.3&&h/y<s&&([r,s]=[f,h/y])}return r}var l={layout:new O,eye:{scale:1,x:0,y:0},width:0,height:0,ratio:1,panels:[],font:"system-ui, sans-serif",selected:new Set,isStill:!1,colours:{panel:"#fff",ink:"\
#000",dim:"#666",edge:"#bbb",go:"#080",groups:["#888"]}},$=[],k,B=null,F=!1,I=!0,b,ie=0,L=[],S,z=e=>postMessage(e);function D(){F=!0,ie=performance.now()}function j(){
l.eye=l.layout.fit(l.width,l.height),I=!0,D()}function pe(){let e=l.layout.find(l.main??"");if(!e)return;let[t,o]=[e.x*l.eye.scale+l.eye.x,e.y*l.eye.scale+l.eye.
y],n=l.panels.find(s=>q(s,t,o));if(!n)return;let r=n.left>80;l.eye={...l.eye,x:l.eye.x-(r?t-n.left+40:0),y:l.eye.y-(r?0:o-n.top+40)},I=!1}function se(e,t,o){let{
eye:n}=l,r=Math.min(8,Math.max(.02,n.scale*o));l.eye={scale:r,x:e-(e-n.x)*r/n.scale,y:t-(t-n.y)*r/n.scale},I=!1,D()}function Me(e,t){if(!b){let r=R(l.layout,l.eye,
e,t)?.id;if(r===l.pointed)return;l.pointed=r,z({kind:"pointing",id:r}),D();return}let[o,n]=[e-b.x,t-b.y];!b.isMoved&&Math.hypot(o,n)<4||(b.isMoved=!0,b.node&&!E(
l.layout)?l.layout.hold(b.node,(e-l.eye.x)/l.eye.scale,(t-l.eye.y)/l.eye.scale):(l.eye={...l.eye,x:l.eye.x+o,y:l.eye.y+n},[b.x,b.y]=[e,t]),I=!1,D())}function Pe(){
b?.node&&l.layout.hold(b.node,null,null),b&&!b.isMoved&&re(b.node?.id),b=void 0}function re(e){z({kind:"picked",id:e,again:e!==void 0&&e===l.main})}onmessage=({
data:e})=>{switch(e.kind){case"canvas":k=e.canvas,B=k.getContext("2d",{alpha:!1,willReadFrequently:!0}),new FontFace("Inter",`url(${e.font})`,{weight:"100 900"}).
load().then(t=>{self.fonts.add(t),l.font="Inter, system-ui, sans-serif",D()});break;case"size":{let t=l.width===0;Object.assign(l,{width:e.width,height:e.height,
ratio:e.ratio}),[k.width,k.height]=[Math.round(e.width*e.ratio),Math.round(e.height*e.ratio)],t&&l.layout.turn(e.width,e.height,$),(t||I)&&j();break}case"graph":{
let t=l.layout.set(e.nodes,e.edges);S=void 0,t&&l.layout.turn(l.width,l.height,$),(t||I)&&j();break}case"colours":l.colours=e.colours;break;case"panels":l.panels=
e.boxes,$=e.reserved,pe();break;case"select":l.selected=new Set(e.ids),l.main=e.ids.at(-1);break;case"down":b={node:R(l.layout,l.eye,e.x,e.y),x:e.x,y:e.y,isMoved:!1};
return;case"move":Me(e.x,e.y);return;case"up":Pe();break;case"release":b?.node&&l.layout.hold(b.node,null,null),b=void 0;break;case"wheel":se(e.x,e.y,e.factor);
break;case"zoom":se(l.width/2,l.height/2,e.factor);break;case"fit":j();break;case"walk":{let t=l.layout.find(l.main??""),o=ne(l.layout,t,e.x,e.y);o&&re(o.id);return}case"\
report":ve();return}D()};function ve(){let{layout:e,eye:t}=l,o=Object.fromEntries(e.nodes.slice(0,500).map(n=>[n.id,[n.x*t.scale+t.x,n.y*t.scale+t.y]]));z({kind:"\
report",frames:[...L],isMoving:e.isMoving,places:o}),L.length=0}function we(){if(S=void 0,!l.isStill||!E(l.layout)||!k)return;let e=new OffscreenCanvas(k.width,
k.height);e.getContext("2d",{alpha:!1,willReadFrequently:!0}).drawImage(k,0,0),S={canvas:e,eye:l.eye}}function Ne(e){if(!S||l.isStill||S.eye===l.eye)return!1;let{
eye:t,ratio:o,width:n,height:r,colours:s}=l,i=t.scale/S.eye.scale;return e.setTransform(o,0,0,o,0,0),e.fillStyle=s.panel,e.fillRect(0,0,n,r),e.drawImage(S.canvas,
t.x-S.eye.x*i,t.y-S.eye.y*i,n*i,r*i),!0}function ae(){let e=performance.now();l.layout.isMoving&&(l.layout.step(l.layout.nodes.length>1e3?12:4),I&&(l.eye=l.layout.
fit(l.width,l.height)),D());let t=!F&&!l.isStill&&e-ie>120;(F||t)&&B&&l.width>0&&(l.isStill=t||l.layout.nodes.length<=400,F=!1,Ne(B)||(U(B,l),we()),L.push(e),L.
length>1e3&&L.shift()),requestAnimationFrame(ae)}requestAnimationFrame(ae);
