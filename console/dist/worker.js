var W=2*Math.PI,w=(e,t)=>Math.max(1.5,e.radius*Math.min(1.4,Math.sqrt(t.scale))),k=e=>e.edges.length>1500;function U(e,t){let{width:s,height:o,ratio:r,colours:n,
layout:i,selected:a}=t;e.setTransform(r,0,0,r,0,0),e.fillStyle=n.panel,e.fillRect(0,0,s,o);let f=new Set;for(let u of a)i.find(u)&&f.add(i.find(u));let c=t.main?
i.edges.filter(u=>u.source.id===t.main||u.target.id===t.main):[];for(let u of c)f.add(u.source).add(u.target);if(k(i)||t.eye.scale<.4)le(e,t);else for(let u of i.
edges)c.includes(u)||K(e,t,u,!1);for(let u of c)K(e,t,u,!0);ce(e,t);let d=[...t.panels],h=i.edges.length<=150?i.edges:i.edges.filter(u=>u.isStory),y=i.edges.length<=
150/4;if(y||Q(e,t,f,d),!k(i)&&t.isStill)for(let u of new Set([...c,...h]))fe(e,t,u,c.includes(u),d);y&&Q(e,t,f,d)}function le(e,{layout:t,eye:s,colours:o,width:r,
height:n,isStill:i}){e.strokeStyle=o.edge,e.globalAlpha=k(t)?.35:1,e.lineWidth=.8;let{scale:a,x:f,y:c}=s,d=i?1:Math.ceil(t.edges.length/6e3);for(let h=0;h<t.edges.
length;h+=200*d){e.beginPath();for(let y=h;y<h+200*d&&y<t.edges.length;y+=d){let{source:u,target:x}=t.edges[y],[g,P,m,p]=[u.x*a+f,u.y*a+c,x.x*a+f,x.y*a+c];g<0&&
m<0||P<0&&p<0||g>r&&m>r||P>n&&p>n||(e.moveTo(g,P),e.lineTo(m,p))}e.stroke()}e.globalAlpha=1}function V({source:e,target:t},s){let[o,r,n,i]=[e.x*s.scale+s.x,e.y*
s.scale+s.y,t.x*s.scale+s.x,t.y*s.scale+s.y],a=Math.hypot(n-o,i-r)||1,[f,c]=[(n-o)/a,(i-r)/a],[d,h]=[w(e,s)+2,w(t,s)+4];return{ax:o+f*d,ay:r+c*d,bx:n-f*h,by:i-c*
h,length:a-d-h,angle:Math.atan2(c,f)}}function K(e,{eye:t,colours:s},o,r){let{ax:n,ay:i,bx:a,by:f,length:c,angle:d}=V(o,t);e.strokeStyle=r?s.go:o.isStory?s.dim:
s.edge,o.source===o.target&&(e.lineWidth=1,e.beginPath(),e.arc(n,i-w(o.source,t)-8,13,0,W),e.stroke()),!(c<2)&&(e.lineWidth=r?1.7:o.isStory?1.5:1,o.isStory&&!r&&
e.setLineDash([4,3]),e.beginPath(),e.moveTo(n,i),e.lineTo(a,f),e.stroke(),e.setLineDash([]),e.fillStyle=e.strokeStyle,e.beginPath(),e.moveTo(a+Math.cos(d)*1.5,f+
Math.sin(d)*1.5),e.lineTo(a-5.5*Math.cos(d-.42),f-5.5*Math.sin(d-.42)),e.lineTo(a-5.5*Math.cos(d+.42),f-5.5*Math.sin(d+.42)),e.fill())}function ce(e,t){let{layout:s,
eye:o,colours:r,width:n,height:i,selected:a,pointed:f}=t,c=new Map;for(let d of s.nodes){let[h,y]=[d.x*o.scale+o.x,d.y*o.scale+o.y];if(h<-20||y<-20||h>n+20||y>i+
20)continue;let u=c.get(d.group);u?u.push(d):c.set(d.group,[d])}for(let[d,h]of c){e.fillStyle=r.groups[d%r.groups.length],e.beginPath();for(let y of h){let[u,x,
g]=[y.x*o.scale+o.x,y.y*o.scale+o.y,w(y,o)];e.moveTo(u+g,x),e.arc(u,x,g,0,W)}e.fill(),!k(s)&&(e.strokeStyle=r.panel,e.lineWidth=1.5,e.stroke())}for(let d of new Set(
[...a,f])){let h=d?s.find(d):void 0;h&&(e.strokeStyle=r.go,e.lineWidth=a.has(h.id)?2:1,e.beginPath(),e.arc(h.x*o.scale+o.x,h.y*o.scale+o.y,w(h,o)+4,0,W),e.stroke())}}
function Q(e,t,s,o){let{layout:r,eye:n,colours:i,width:a,height:f,selected:c,pointed:d,isStill:h}=t,y=r.nodes.filter(m=>{let[p,v]=[m.x*n.scale+n.x,m.y*n.scale+n.
y];return p>0&&v>0&&p<a&&v<f}),u=m=>(m.id===d?4e6:0)+(c.has(m.id)?2e6:0)+(s.has(m)?1e6:0)+m.degree,g=(y.length>3e3&&!h?y.filter(m=>u(m)>30):y).sort((m,p)=>u(p)-
u(m)).slice(0,h&&y.length<=1e3?150:40);if(y.length<=400)for(let m of y){let[p,v,M]=[m.x*n.scale+n.x,m.y*n.scale+n.y,w(m,n)+1];o.push({left:p-M,right:p+M,top:v-M,
bottom:v+M})}let P=g[Math.floor(g.length/3)]?.degree??0;e.lineJoin="round",e.lineWidth=3,e.strokeStyle=i.panel,e.textBaseline="alphabetic";for(let m of g){let p=c.
has(m.id)||m.id===d||m.degree>2&&m.degree>P;e.font=`${p?600:400} ${c.has(m.id)?12:11}px ${t.font}`;let v=m.label.length>32?`${m.label.slice(0,30)}\u2026`:m.label,
M=de(e.measureText(v).width,m,t,o,c.has(m.id)||m.id===d||r.nodes.length<=20);M&&(e.fillStyle=p||s.has(m)?i.ink:i.dim,e.strokeText(v,M.left,M.bottom-3),e.fillText(
v,M.left,M.bottom-3))}}function de(e,t,{eye:s,width:o,height:r},n,i){let[a,f,c]=[t.x*s.scale+s.x,t.y*s.scale+s.y,w(t,s)],d=[[a-e/2,f+c+15],[a-e/2,f-c-2],[a+c+5,
f+7],[a-c-5-e,f+7],[a+c,f+c+12],[a-c-e,f+c+12]];for(let[u,x]of d){let g={left:u,right:u+e,top:x-13,bottom:x};if(u>4&&g.right<o-4&&x<r-2&&!n.some(m=>X(m,g)))return n.
push(g),g}let[h,y]=d[0];return i?{left:h,right:h+e,top:y-13,bottom:y}:void 0}var X=(e,t)=>e.left<t.right&&e.right>t.left&&e.top<t.bottom&&e.bottom>t.top;function fe(e,{
eye:t,colours:s,font:o},r,n,i){let{ax:a,ay:f,bx:c,by:d,length:h,angle:y}=V(r,t);e.font=`400 10px ${o}`;let u=e.measureText(r.name).width,x=r.source===r.target;if(h<
u-6&&!x)return;let[g,P]=[(a+c)/2,(f+d)/2-(x?w(r.source,t)+22:0)],m=Math.abs(y)>Math.PI/2?y+Math.PI:y,[p,v]=[Math.cos(m),Math.sin(m)],M=L=>Array.from({length:Math.
ceil(u/8)},(G,C)=>{let J=8*C+4-u/2,[_,H]=[g+J*p-L*v,P+J*v+L*p];return{left:_-4,right:_+4,top:H-4,bottom:H+4}}),T=[-7,7].find(L=>!M(L).some(G=>i.some(C=>X(C,G))));
T!==void 0&&(i.push(...M(T)),e.save(),e.translate(g,P),e.rotate(m),e.lineWidth=3,e.strokeStyle=s.panel,e.fillStyle=n?s.go:s.dim,e.strokeText(r.name,-u/2,T+3),e.
fillText(r.name,-u/2,T+3),e.restore())}import{forceCollide as he,forceLink as me,forceManyBody as ye,forceSimulation as ge}from"../lib/d3-force.js";function Y(e,t){let s=new Map(e.map(n=>[n,[]]));for(let{source:n,target:i}of t)s.get(n).push(i),s.get(i).push(n);let o=new Map,r=[];for(let n of[...e].sort((i,a)=>a.
degree-i.degree)){if(o.has(n))continue;let i={nodes:[n],edges:[],x:0,y:0},a=[-1];o.set(n,i);for(let[f,c]of i.nodes.entries())for(let d of s.get(c))o.has(d)||(o.
set(d,i),i.nodes.push(d),a.push(f));ue(i.nodes,a);for(let f of i.nodes)[i.x,i.y]=[i.x+f.x/i.nodes.length,i.y+f.y/i.nodes.length];r.push(i)}for(let n of t)n.source!==
n.target&&o.get(n.source).edges.push(n);return r.sort((n,i)=>i.nodes.length-n.nodes.length)}function ue(e,t){let s=e.map(()=>1);for(let n=e.length-1;n>0;n--)s[t[n]]+=
s[n];let o=[0],r=e.find(n=>!isNaN(n.x));isNaN(e[0].x)&&Object.assign(e[0],{x:(r?.x??0)+30,y:(r?.y??0)+30});for(let n=1;n<e.length;n++){let i=e[t[n]];o[n]=o[t[n]],
o[t[n]]+=s[n];let a=2*Math.PI*(o[n]+s[n]/2)/e.length;isNaN(e[n].x)&&Object.assign(e[n],{x:i.x+50*Math.cos(a),y:i.y+50*Math.sin(a)})}}function Z(e,t,s){let o=e.map(
c=>{let[d,h]=[c.nodes.map(x=>x.x),c.nodes.map(x=>x.y)],[y,u]=[Math.min(...d),Math.min(...h)];return{part:c,left:y,top:u,width:Math.max(...d)-y+s,height:Math.max(
...h)-u+s}}),r=o[0],n=Math.max(r.width,Math.sqrt(1.2*t*o.reduce((c,d)=>c+d.width*d.height,0))),[i,a,f]=[0,0,0];for(let c of o){i>0&&i+c.width>n&&([i,a]=[f<r.height?
r.width:0,Math.max(f,a)]),i+c.width>n&&i>0&&([i,a]=[0,Math.max(f,r.height)]);for(let d of[c.part,...c.part.nodes])[d.x,d.y]=[d.x+i-c.left,d.y+a-c.top];i+=c.width,
c!==r&&(f=Math.max(f,a+c.height))}}var ee=400,xe=250,te=.02,B=class{nodes=[];edges=[];byID=new Map;parts=[];ratio=1.5;isArranged=!1;set(t,s){let o=this.byID,r=!t.some(n=>o.has(n.id));this.byID=new Map(
t.map(n=>[n.id,{...n,...o.get(n.id)??{x:NaN,y:NaN},label:n.label,group:n.group,degree:0,radius:0}])),this.nodes=[...this.byID.values()],this.edges=s.map(({from:n,
to:i,name:a})=>{let[f,c]=[this.byID.get(n),this.byID.get(i)];return f.degree++,c.degree++,{source:f,target:c,name:a,isStory:f.group===c.group}});for(let n of this.
nodes)n.radius=this.isLarge?2+Math.sqrt(n.degree):5+Math.min(9,Math.sqrt(n.degree)*1.7);this.parts=Y(this.nodes,this.edges);for(let n of this.parts)n.nodes.length>
1&&(n.simulation=this.simulate(n).alpha(r?1:.4));return this.isArranged=!1,this.step(this.nodes.length<=ee&&r?xe:0),r}get isLarge(){return this.nodes.length>1e3}simulate(t){
let{isLarge:s}=this,o=a=>Math.max(a.isStory?110:74,40+5*Math.min(40,a.name.length)),r=me(t.edges).distance(a=>s?40:o(a));s&&t.edges.length>1.5*t.nodes.length&&r.
strength(.15);let n=ye().strength(s?-60:-380).distanceMax(s?1/0:420).theta(s?1.2:.9),i=a=>{for(let f of t.nodes)[f.vx,f.vy]=[f.vx+(t.x-f.x)*.045*a,f.vy+(t.y-f.y)*
.07*a]};return ge(t.nodes).stop().force("links",r).force("charge",n).force("centre",i).force("room",s?null:he(a=>a.radius+13)).alphaDecay(s?.06:.0228)}get isMoving(){
return this.parts.some(t=>t.simulation&&t.simulation.alpha()>te)}step(t){let s=performance.now()+t;for(;this.isMoving&&performance.now()<s;)for(let{simulation:o}of this.
parts)o&&o.alpha()>te&&o.tick();this.parts.length>1&&!this.isArranged&&Z(this.parts,this.ratio,this.isLarge?45:110)}hold(t,s,o){if(t.fx=s,t.fy=o,s===null||o===null)
return;[t.x,t.y,this.isArranged]=[s,o,!0];let r=this.parts.find(n=>n.nodes.includes(t))?.simulation;r?.alpha(Math.max(r.alpha(),.15))}find(t){return this.byID.get(
t)}turn(t,s,o){if(t>0&&(this.ratio=t/s),this.step(0),this.parts.length>1||this.nodes.length<2||this.nodes.length>ee)return;let r=this.nodes.map(i=>[i.x,i.y]),n={
cost:1/0,places:r};for(let i of[1,-1])for(let a=0;a<360;a+=15){let[f,c]=[Math.cos(a*Math.PI/180),Math.sin(a*Math.PI/180)],d=be(r.map(([x,g])=>[(x*f-g*c)*i,x*c+g*
f]),t/s),h=oe(A(d),t,s),u=d.filter(([x,g])=>o.some(P=>q(P,x*h.scale+h.x,g*h.scale+h.y))).length*.15-h.scale;u<n.cost&&(n={cost:u,places:d})}this.nodes.forEach((i,a)=>[
i.x,i.y]=[n.places[a][0],n.places[a][1]])}fit(t,s){return oe(A(this.nodes.map(o=>[o.x,o.y])),t,s)}};function be(e,t){let s=A(e),o=t*(s.bottom-s.top+1)/(s.right-
s.left+1),r=Math.sqrt(Math.min(1.7,Math.max(1/1.7,o)));return e.map(([n,i])=>[n*r,i/r])}function A(e){let t={left:1/0,top:1/0,right:-1/0,bottom:-1/0};for(let[s,
o]of e)t.left=Math.min(t.left,s),t.right=Math.max(t.right,s),t.top=Math.min(t.top,o),t.bottom=Math.max(t.bottom,o);return t}function oe(e,t,s){if(e.left===1/0)return{
scale:1,x:t/2,y:s/2};let o={side:Math.min(64,t/8),top:32,bottom:56},r=Math.min(1.5,(t-2*o.side)/(e.right-e.left+1),(s-o.top-o.bottom)/(e.bottom-e.top+1));return{
scale:r,x:t/2-r*(e.left+e.right)/2,y:(s+o.top-o.bottom)/2-r*(e.top+e.bottom)/2}}var q=(e,t,s)=>t>e.left&&t<e.right&&s>e.top&&s<e.bottom;function R(e,t,s,o){let r,n=1/0;for(let i of e.nodes){let a=Math.hypot(i.x*t.scale+t.x-s,i.y*t.scale+t.y-o)-w(i,t);a<Math.min(6,n)&&([r,n]=[i,a])}return r}function ne(e,t,s,o){
if(!t)return e.nodes.reduce((i,a)=>a.degree>i.degree?a:i,e.nodes[0]);let r,n=1/0;for(let{source:i,target:a}of e.edges){let f=i===t?a:a===t?i:void 0;if(!f)continue;
let[c,d]=[f.x-t.x,f.y-t.y],h=Math.hypot(c,d),y=(c*s+d*o)/h;y>.3&&h/y<n&&([r,n]=[f,h/y])}return r}var l={layout:new B,eye:{scale:1,x:0,y:0},width:0,height:0,ratio:1,panels:[],font:"system-ui, sans-serif",selected:new Set,isStill:!1,colours:{panel:"#fff",ink:"\
#000",dim:"#666",edge:"#bbb",go:"#080",groups:["#888"]}},$=[],N,O=null,F=!1,E=!0,b,ie=0,D=[],S,z=e=>postMessage(e);function I(){F=!0,ie=performance.now()}function j(){
l.eye=l.layout.fit(l.width,l.height),E=!0,I()}function pe(){let e=l.layout.find(l.main??"");if(!e)return;let[t,s]=[e.x*l.eye.scale+l.eye.x,e.y*l.eye.scale+l.eye.
y],o=l.panels.find(n=>q(n,t,s));if(!o)return;let r=o.left>80;l.eye={...l.eye,x:l.eye.x-(r?t-o.left+40:0),y:l.eye.y-(r?0:s-o.top+40)},E=!1}function se(e,t,s){let{
eye:o}=l,r=Math.min(8,Math.max(.02,o.scale*s));l.eye={scale:r,x:e-(e-o.x)*r/o.scale,y:t-(t-o.y)*r/o.scale},E=!1,I()}function Me(e,t){if(!b){let r=R(l.layout,l.eye,
e,t)?.id;if(r===l.pointed)return;l.pointed=r,z({kind:"pointing",id:r}),I();return}let[s,o]=[e-b.x,t-b.y];!b.isMoved&&Math.hypot(s,o)<4||(b.isMoved=!0,b.node&&!k(
l.layout)?l.layout.hold(b.node,(e-l.eye.x)/l.eye.scale,(t-l.eye.y)/l.eye.scale):(l.eye={...l.eye,x:l.eye.x+s,y:l.eye.y+o},[b.x,b.y]=[e,t]),E=!1,I())}function ve(){
b?.node&&l.layout.hold(b.node,null,null),b&&!b.isMoved&&re(b.node?.id),b=void 0}function re(e){z({kind:"picked",id:e,again:e!==void 0&&e===l.main})}onmessage=({
data:e})=>{switch(e.kind){case"canvas":N=e.canvas,O=N.getContext("2d",{alpha:!1,willReadFrequently:!0}),new FontFace("Inter",`url(${e.font})`,{weight:"100 900"}).
load().then(t=>{self.fonts.add(t),l.font="Inter, system-ui, sans-serif",I()});break;case"size":{let t=l.width===0;Object.assign(l,{width:e.width,height:e.height,
ratio:e.ratio}),[N.width,N.height]=[Math.round(e.width*e.ratio),Math.round(e.height*e.ratio)],t&&l.layout.turn(e.width,e.height,$),(t||E)&&j();break}case"graph":{
let t=l.layout.set(e.nodes,e.edges);S=void 0,t&&l.layout.turn(l.width,l.height,$),(t||E)&&j();break}case"colours":l.colours=e.colours;break;case"panels":l.panels=
e.boxes,$=e.reserved,pe();break;case"select":l.selected=new Set(e.ids),l.main=e.ids.at(-1);break;case"down":b={node:R(l.layout,l.eye,e.x,e.y),x:e.x,y:e.y,isMoved:!1};
return;case"move":Me(e.x,e.y);return;case"up":ve();break;case"release":b?.node&&l.layout.hold(b.node,null,null),b=void 0;break;case"wheel":se(e.x,e.y,e.factor);
break;case"zoom":se(l.width/2,l.height/2,e.factor);break;case"fit":j();break;case"walk":{let t=l.layout.find(l.main??""),s=ne(l.layout,t,e.x,e.y);s&&re(s.id);return}case"\
report":Pe();return}I()};function Pe(){let{layout:e,eye:t}=l,s=Object.fromEntries(e.nodes.slice(0,500).map(o=>[o.id,[o.x*t.scale+t.x,o.y*t.scale+t.y]]));z({kind:"\
report",frames:[...D],isMoving:e.isMoving,places:s}),D.length=0}function we(){if(S=void 0,!l.isStill||!k(l.layout)||!N)return;let e=new OffscreenCanvas(N.width,
N.height);e.getContext("2d",{alpha:!1,willReadFrequently:!0}).drawImage(N,0,0),S={canvas:e,eye:l.eye}}function Se(e){if(!S||l.isStill||S.eye===l.eye)return!1;let{
eye:t,ratio:s,width:o,height:r,colours:n}=l,i=t.scale/S.eye.scale;return e.setTransform(s,0,0,s,0,0),e.fillStyle=n.panel,e.fillRect(0,0,o,r),e.drawImage(S.canvas,
t.x-S.eye.x*i,t.y-S.eye.y*i,o*i,r*i),!0}function ae(){let e=performance.now();l.layout.isMoving&&(l.layout.step(l.layout.nodes.length>1e3?12:4),E&&(l.eye=l.layout.
fit(l.width,l.height)),I());let t=!F&&!l.isStill&&e-ie>120;(F||t)&&O&&l.width>0&&(l.isStill=t||l.layout.nodes.length<=400,F=!1,Se(O)||(U(O,l),we()),D.push(e),D.
length>1e3&&D.shift()),requestAnimationFrame(ae)}requestAnimationFrame(ae);
