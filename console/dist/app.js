import{effect as kl,h as Ue,render as $l,useEffect as Sl}from"../lib/preact.js";var b=(e,t)=>({form:e,text:t}),qe={pagerank:b("pagerank(p, iterations: 20, damping: 0.85)","The nodes of the edges p, the most important first."),components:b("\
components(p)","The nodes of the edges p, each with the smallest uid that is connected to it."),strong_components:b("strong_components(p)","Like components, for\
 nodes that reach each other in the direction of p."),label_propagation:b("label_propagation(p, iterations: 10)","Communities, by the most frequent label of the\
 neighbors."),louvain:b("louvain(p, resolution: 1)","Communities with many edges p inside, and few between them."),triangles:b("triangles(p)","The nodes of the \
edges p, each with its number of triangles."),clustering:b("clustering(p)","The nodes of the edges p, each with the fraction of its pairs of neighbors that have\
 an edge."),distances:b("distances(p, from: 0x1)","The nodes that the edges p reach from a start, the nearest first."),betweenness:b("betweenness(p, samples: 10\
0)","The nodes of the edges p, each with the number of shortest paths through it.")},Xo=[["nodes",b("nodes: type(T)","Only these nodes belong to the graph, also\
 without edges."),Object.keys(qe)],["weight",b("weight: f","The facet with the weights of the edges."),["pagerank","label_propagation","louvain","distances"]],[
"directed",b("directed: false","Whether the direction of edges matters."),["pagerank","clustering","distances","betweenness"]],["iterations",b("iterations: 20",
"The maximum number of iterations."),["pagerank","label_propagation","louvain"]],["damping",b("damping: 0.85","The part of its rank that a node passes on."),["p\
agerank"]],["resolution",b("resolution: 1","A higher value finds smaller communities."),["louvain"]],["from",b("from: uid(v)","The start."),["distances"]],["dep\
th",b("depth: 3","The maximum number of edges from the start."),["distances"]],["samples",b("samples: 100","Estimates the result from the paths of so many nodes\
."),["betweenness"]]],ur=e=>Object.fromEntries(Xo.filter(t=>t[2].includes(e)).map(t=>[t[0],t[1]])),pt={eq:b("eq(p, a, b)","Nodes whose p equals one of the value\
s."),has:b("has(p)","Nodes with a value or an edge of p."),uid:b("uid(0x1, v)","Nodes with these uids, or those of a variable."),type:b("type(T)","Nodes of a ty\
pe."),allofterms:b('allofterms(p, "a b")',"Nodes whose text contains all words."),anyofterms:b('anyofterms(p, "a b")',"Nodes whose text contains one of the word\
s."),alloftext:b('alloftext(p, "a b")',"Nodes whose text contains all words, by their stems."),anyoftext:b('anyoftext(p, "a b")',"Nodes whose text contains one \
of the words, by their stems."),search:b('search(p, 10, "a b")',"The 10 texts that fit the words best. Only at the root."),nearest:b("nearest(p, 10, $v)","The 1\
0 nodes with the most similar vectors. Only at the root."),fuse:b("fuse(10, a, b)","The 10 nodes with the best places in the variables a and b. Only at the root\
."),regexp:b("regexp(p, /a.*b/i)","Nodes whose text matches. i ignores upper and lower case."),match:b('match(p, "text", 2)',"Nodes whose text differs by at mos\
t that many letters."),ngram:b('ngram(p, "a b")',"Nodes whose text contains the words next to each other."),ge:b("ge(p, a)","Nodes whose p is at least a."),gt:b(
"gt(p, a)","Nodes whose p is greater than a."),le:b("le(p, a)","Nodes whose p is at most a."),lt:b("lt(p, a)","Nodes whose p is less than a."),between:b("betwee\
n(p, a, b)","Nodes whose p is from a to b, both included."),uid_in:b("uid_in(p, 0x1)","Nodes whose edge p leads to one of the given nodes. Only in filters."),near:b(
"near(p, [lon, lat], metres)","Nodes whose place is near a point."),within:b("within(p, [[\u2026]])","Nodes whose place is in a polygon."),contains:b("contains(\
p, [lon, lat])","Nodes whose polygon contains a point."),intersects:b("intersects(p, [[\u2026]])","Nodes whose polygon overlaps another one.")},gn={first:b("fir\
st: 10","Only the first nodes."),offset:b("offset: 10","Skips nodes."),after:b("after: 0x2a","Only nodes with a greater uid."),orderasc:b("orderasc: p","Sorts b\
y a predicate, the smallest first."),orderdesc:b("orderdesc: p","Sorts by a predicate, the largest first.")},bn={"@filter":b("@filter(\u2026)","Keeps the nodes \
that fulfil a condition."),"@cascade":b("@cascade","Omits nodes that lack one of the fields."),"@normalize":b("@normalize","Returns one flat object for each pat\
h, with the fields that have another key."),"@recurse":b("@recurse(depth: 3)","Requests the same fields again below every edge."),"@groupby":b("@groupby(p)","Gr\
oups nodes by a value."),"@facets":b("@facets","Returns the facets of an edge.")},vn={uid:b("uid","The uid of the node."),count:b("count(p)","The number of valu\
es or edges."),expand:b("expand(_all_)","Every field of the node's types."),val:b("val(x)","The value of a variable for the node."),score:b("score()","The score\
 that the search or algorithm of the block has computed."),math:b("math(a + b)","A value that is computed from variables.")},Ye=["int","float","bigfloat","exact",
"year","month","day","hour","bool"],ea={lt:Ye,le:Ye,ge:Ye,gt:Ye,between:Ye,eq:[...Ye,"hash","term","fulltext","search","ngram","sha256"],anyofterms:["term"],allofterms:[
"term"],anyoftext:["fulltext","search"],alloftext:["fulltext","search"],search:["search"],ngram:["ngram"],regexp:["trigram"],match:["trigram"],near:["geo"],within:[
"geo"],contains:["geo"],intersects:["geo"]};function Ot(e,t){let n=ea[e];return!n||n.some(r=>t.includes(r))?void 0:n}var ta=[["comment",/#[^\n]*/y],["string",/"(?:[^"\\\n]|\\.)*"?/y],["variable",/\$\w*/y],["spread",/\.\.\.\s*\w*/y],["directive",/@(?=filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if|lang|index|reverse|count|upsert)\w+/y],
["language",/@[\w:.*-]*/y],["number",/-?\d+(?:\.\d+)?(?![\w.])/y],["word",/<~?[^>\n]*>?|~?<[^>\n]*>?|~?[\p{L}_][\p{L}\p{N}_.-]*|~|0x[0-9a-fA-F]+|\d[\w-]*/uy]],mt=new Set(
["has","eq","lt","le","gt","ge","between","anyofterms","allofterms","anyoftext","alloftext","ngram","regexp","match","near","within","contains","intersects","ui\
d_in","checkpwd","count","similar_to","nearest","search","highlight"]),pr=new Set(["uid","type","val","math","min","max","sum","avg","expand","len","distance","\
score","fuse"]);function le(e){let t=[],n=[{place:"top",owner:"",argument:0,key:""}];for(let r=0;r<e.length;){if(/\s/.test(e[r])){r++;continue}let s=n.at(-1),[o,
a]=na(e,r,s),i={kind:o,text:a,from:r,to:r+a.length,place:s.place,role:""};r=i.to,o==="mark"?ra(i,t,n):o==="word"&&(i.role=oa(i,s,e)),o!=="comment"&&t.push(i)}return{
tokens:t,frames:n}}function na(e,t,n){if(e[t]==="/"&&n.owner==="regexp"){let r=/\/(?:[^/\\\n]|\\.)*\/?\w*/y;return r.lastIndex=t,["pattern",r.exec(e)[0]]}for(let[
r,s]of ta){s.lastIndex=t;let o=s.exec(e);if(o?.[0])return[r,o[0]]}return["mark",e[t]]}function ra(e,t,n){let r=n.at(-1);switch(e.text){case"(":case"{":n.push(sa(
e.text,t,r));break;case")":case"}":n.length>1&&n.pop();break;case",":r.argument++,r.key="";break;case":":r.key=t.at(-1)?.text??""}}function sa(e,t,n){let r=t.at(
-1),s=r?.kind==="word"||r?.kind==="directive"?r.text.toLowerCase():(r?.kind==="language",""),o=i=>({place:i,owner:s,argument:0,key:""});if(e==="(")return n.place===
"top"?o(s==="schema"?"schema":"parameters"):s==="@filter"?o("filter"):s==="@groupby"?o("group"):r?.kind==="directive"||n.place==="directive"?o("directive"):n.place===
"blocks"?o("options"):n.place==="filter"&&r?.text==="("||n.place==="filter"&&/^(and|or|not)$/.test(s)?o("filter"):n.place==="body"&&!mt.has(s)&&!pr.has(s)?o("op\
tions"):o("arguments");if(/^(set|delete)$/.test(s)&&(n.place==="blocks"||n.place==="quads"))return o("quads");if(n.place==="quads"||n.place==="schema")return o(
n.place);if(n.place!=="top")return o(s==="query"&&n.owner==="upsert"||s==="mutation"?"blocks":"body");let a=t.findLast(i=>i.place==="top"&&(i.role==="keyword"||
i.text==="}"))?.text.toLowerCase();return o(a==="fragment"?"body":a==="schema"?"schema":"blocks")}function oa(e,t,n){let r=/^\s*(\bas\b|[:({@]|)/.exec(n.slice(e.
to,e.to+40))?.[1],s=e.text.toLowerCase();switch(t.place){case"top":return/^(query|fragment|schema|upsert|mutation)$/.test(s)?"keyword":"block";case"blocks":return/^(as|var|shortest|set|delete|query|mutation)$/.
test(s)?"keyword":"block";case"options":return r===":"?"keyword":t.key==="func"||s==="score"&&r==="("?"function":/^order(asc|desc)$/.test(t.key)&&r!=="("?"predi\
cate":"";case"filter":return/^(and|or|not)$/.test(s)?"keyword":"function";case"arguments":return t.owner==="type"?"type":r==="("?"function":Object.hasOwn(qe,t.owner)?
r===":"?"keyword":t.key?"":"predicate":t.argument===0&&mt.has(t.owner)&&s!=="uid"?"predicate":"";case"group":return r==="("?"function":"predicate";case"body":return r===
":"||r==="as"?"alias":s==="as"?"keyword":r==="("&&(mt.has(s)||pr.has(s))?"function":s==="uid"?"keyword":"predicate";default:return""}}var ft=e=>e.replace(/^[<~]+|>$/g,
"");function Et(e){return[...(/^[^{]*?\bquery\b[^({]*\(([^)]*)\)/s.exec(e.replace(/#[^\n]*/g,""))?.[1]??"").matchAll(/(\$\w+)\s*:\s*(\w+)(!?)\s*(?:=\s*("(?:[^"\\]|\\.)*"|[^\s,]+))?/g)].
map(([,n,r,s,o])=>({name:n,type:r,required:s==="!",initial:o?.startsWith('"')?JSON.parse(o):o??""}))}var gt=e=>/^\s*(upsert\b|mutation\b|\{\s*(set|delete)\s*\{)/.
test(e.replace(/#[^\n]*/g,""));function xe(e){let t=/^\s*#\s*(\S[^\n]*)/.exec(e)?.[1];return t?t.trim():gt(e)?"Change":/\bquery\s+(\w+)/.exec(e)?.[1]??le(e).tokens.
find(r=>r.place==="blocks"&&r.role==="block")?.text??"Untitled"}var aa=50;function Rt(e){let t=e.type==="uid"?"edge":e.type+(e.lang?"@":"");return[e.list&&e.type!=="uid"?`[${t}]`:t,...e.tokenizer??[],e.count?"count":""].filter(
Boolean).join(" ")}function fr(e,t,n){let r=e.slice(0,t),s=/(?:\.\.\.|[$@~]|<)?[\p{L}\p{N}_.]*$/u.exec(r)[0],o=t-s.length,a=le(r.slice(0,o)),i=a.tokens.at(-1);if(i?.
kind==="string"&&i.to===o&&!/[^\\]"$/.test(i.text)||/#[^\n]*$/.test(r))return;let c=i!==void 0&&i.to===o,u=s.startsWith("@")?c&&i.kind==="word"?da(e):Ie(bn):ia(
a,e,n,s),d=s.toLowerCase(),p=u.filter(v=>v.label.toLowerCase().includes(d)||v.label.toLowerCase().startsWith(d));return p.sort((v,R)=>Number(R.label.toLowerCase().
startsWith(d))-Number(v.label.toLowerCase().startsWith(d))),{from:o,suggestions:p.slice(0,aa)}}function ia({tokens:e,frames:t},n,r,s){let o=t.at(-1),a=!t.some(i=>i.
place==="filter"||i.place==="body");if(s.startsWith("$"))return[...new Set(n.match(/\$\w+/g))].filter(i=>i!==s).map(i=>({label:i}));if(s.startsWith("..."))return mr(
n);switch(o.place){case"top":return[{label:"query",detail:"with variables",apply:`query name($a: string) {
  
}`},{label:"fragment",detail:"named fields",apply:`fragment name {
  
}`}];case"blocks":return[{label:"q(func: \u2026)",apply:"q(func: "},{label:"var(func: \u2026)",apply:"var(func: ",info:"A block that does not appear in the resu\
lt."}];case"options":return o.key==="func"?Ie({...pt,...qe},"(").filter(i=>i.label!=="uid_in"):o.key.startsWith("order")?r.predicates.filter(i=>i.type!=="uid").
map(bt):o.key?[]:[...t.at(-2)?.place==="blocks"&&o.argument===0?[{label:"func",apply:"func: "}]:[],...Ie(gn,": ")];case"filter":return e.at(-1)?.text===")"?[{label:"\
and"},{label:"or"}]:[...Ie(pt,"("),{label:"not"}];case"arguments":return la(o,a,n,r);case"group":return r.predicates.map(bt);case"body":return[...br(r),...Ie(vn),
...mr(n)];default:return[]}}function la(e,t,n,r){if(e.owner==="type"||e.owner==="expand")return[...e.owner==="expand"?[{label:"_all_"}]:[],...r.types.map(o=>({label:o.
name,detail:"type"}))];if(Object.hasOwn(qe,e.owner))return ca(e,r);if(e.argument>0)return[];if(!mt.has(e.owner))return[...new Set([...n.matchAll(/([\w]+)\s+as\b/g)].
map(o=>o[1]))].map(o=>({label:o,detail:"variable"}));let s=r.predicates.filter(o=>!t||!Ot(e.owner,o.tokenizer??[]));return e.owner==="has"||e.owner==="count"?br(
{...r,predicates:s}):s.filter(o=>o.type!=="uid").map(bt)}function ca(e,t){if(e.key==="nodes")return Ie(pt,"(").filter(r=>!/^(uid_in|search|nearest|fuse)$/.test(
r.label));if(e.key)return[];let n=t.predicates.filter(r=>r.type==="uid").map(bt);return e.argument===0?n:[...Ie(ur(e.owner),": "),...n]}var gr=e=>/^~?[\w.-]+$/.
test(e)?e:`<${e}>`,bt=e=>({label:gr(e.predicate),detail:Rt(e)});function br(e){let t=e.predicates.filter(n=>n.reverse).map(n=>({label:`~${gr(n.predicate)}`,detail:"\
edge backwards"}));return[...e.predicates.map(bt),...t,{label:"dgraph.type",detail:"[string]"}]}var mr=e=>[...e.matchAll(/\bfragment\s+(\w+)/g)].map(t=>({label:`\
...${t[1]}`,detail:"fragment"}));function da(e){return[...[...new Set(["en",...[...e.matchAll(/@([a-z]{2})\b/g)].map(n=>n[1])])].map(n=>({label:`@${n}`})),{label:"\
@.",detail:"any language"},{label:"@*",detail:"all languages"}]}var Ie=(e,t="")=>Object.entries(e).map(([n,{form:r,text:s}])=>({label:n,detail:r,info:s,apply:r.
startsWith(`${n}(`)?`${n}(`:n+(t===": "?t:"")}));function vr(e,t,n){let r=le(e).tokens.find(i=>i.from<=t&&t<i.to);if(!r)return;let s=r.text.toLowerCase(),o=r.role===
"predicate"?void 0:bn[s]??(r.role==="function"?pt[s]??qe[s]:void 0)??vn[s]??gn[s],a=n.predicates.find(i=>i.predicate===ft(r.text));return o?{from:r.from,to:r.to,
text:`${o.form}
${o.text}`}:a&&r.role==="predicate"?{from:r.from,to:r.to,text:`${a.predicate}: ${Rt(a)}`}:void 0}import{signal as pa}from"../lib/preact.js";import{signal as hn}from"../lib/preact.js";var yn="dragg.session",A=hn(JSON.parse(sessionStorage.getItem(yn)??"null")??void 0);A.subscribe(e=>{e?sessionStorage.
setItem(yn,JSON.stringify(e)):sessionStorage.removeItem(yn)});var De=hn(!1);function Ze(){return A.value?{"X-Dgraph-AccessToken":A.value.access}:{}}var Ae=hn(void 0),
yr=0,ua=9*6e4;async function hr(){return A.value?((Ae.value===void 0||yr<Date.now())&&(yr=Date.now()+ua,Ae.value=await wn({refresh_token:A.value.refresh},"?oper\
ator=true").then(e=>e.access,()=>"")),Ae.value?{Authorization:`Bearer ${Ae.value}`}:{}):{}}async function wr(e,t,n){let r=await wn({userid:e,password:t,namespace:n});
A.value={user:e,namespace:n,...r},Ae.value=void 0,De.value=!1}function xr(){A.value=void 0,De.value=!0}async function kr(){let e=A.value;if(!e)return!1;try{return A.
value={...e,...await wn({refresh_token:e.refresh})},!0}catch{return A.value=void 0,!1}}async function wn(e,t=""){let r=await(await fetch(`/login${t}`,{method:"P\
OST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e)})).json();if(r.errors)throw new Error(r.errors[0].message);return{access:r.data.accessJWT,
refresh:r.data.refreshJWT}}var ke=pa(!0),J=class extends Error{class;line;column;constructor(t,n={}){super(t),this.class=n.class??"",this.line=n.line??0,this.column=n.column??0}},xn=class extends Error{constructor(){
super(`no response from ${location.host}`)}};async function N(e,t={}){let n=await $r(e,t),r=await Sr(n);Tr(n,r)&&!e.startsWith("/v1/")&&await kr()&&(n=await $r(
e,t),r=await Sr(n)),Tr(n,r)&&!A.value&&(De.value=!0);let s=Nr(r)??Cr(n,r);if(s&&!(t.keepData&&r.data))throw s;return r}async function $r(e,t){let n=e.startsWith(
"/v1/")?await hr():Ze();t.type&&(n["Content-Type"]=t.type);let r=t.method??(t.body===void 0?"GET":"POST");try{let s=await fetch(e,{method:r,headers:n,body:t.body,
signal:t.signal});return ke.value=!0,s}catch(s){throw t.signal?.aborted?s:(ke.value=!1,new xn)}}Object.defineProperty(BigInt.prototype,"toJSON",{value(){return JSON.
rawJSON(String(this))}});function ma(e,t,{source:n=""}={}){return typeof t=="number"&&!Number.isSafeInteger(t)&&/^-?\d+$/.test(n)?BigInt(n):t}async function Sr(e){
let t=await e.text();try{let n=/^\/(query|mutate|graphql)/.test(new URL(e.url).pathname)&&/\d{16}/.test(t);return t===""?{}:JSON.parse(t,n?ma:void 0)}catch{return{
errors:[{message:t.slice(0,1e3)}]}}}function Nr(e){let{errors:t}=e??{};return t?.[0]&&new J(t.map(n=>n.message).join(`
`),{...t[0].locations?.[0],...t[0].extensions})}function Cr(e,t){if(e.ok)return;let{code:n,message:r}=t??{};return new J(r??`the server returned status ${e.status}`,
{class:n})}function Tr(e,t){return(Nr(t)??Cr(e,t))?.class==="unauthenticated"}function Pr(){let e=0;setInterval(()=>{e++,!document.hidden&&(!ke.value||e%5===0)&&
N("/health").catch(()=>{})},1e3)}var fa=16<<20;async function U(e,t={}){let n=t.explain?"explain=true":"debug=true&profile=true",r=await N(`/query?${n}&response-size=${fa}${t.timeout?`&query-ti\
meout=${t.timeout}`:""}`,{type:"application/json",body:JSON.stringify({query:e,variables:t.values??{}}),signal:t.signal}),s=r.extensions??{};return{data:r.data??
{},milliseconds:(s.server_latency?.total_ns??0)/1e6,plan:s.profile??s.explain??[],unknownPredicates:s.unknown_predicates??[]}}async function vt(e,t={}){let{data:n}=await U(
e,{values:t});return Object.values(n)[0]??[]}async function Or(e,t){let{data:n,extensions:r}=await N("/mutate",{type:e.trimStart().startsWith("[")?"application/\
json":"application/rdf",body:e,signal:t}),s=r?.txn??{},o=s.preds??[];return{startTs:s.start_ts??0,hash:s.hash??"",keys:s.keys??[],preds:o,predicates:[...new Set(
o.map(a=>a.replace(/^\d+-\d+-/,"")))].sort(),edges:r?.metrics?.num_uids?.mutation_cost??0,uids:n.uids??{}}}async function kn(e,t){let n=e.hash?`&hash=${encodeURIComponent(
e.hash)}`:"",r=JSON.stringify({keys:e.keys,preds:e.preds});await N(`/commit?startTs=${e.startTs}${n}${t?"":"&abort=true"}`,{type:"application/json",body:r})}import{computed as Er,signal as Rr}from"../lib/preact.js";var T=Rr({predicates:[],types:[]}),Te=Rr(!1),G=Er(()=>new Map(T.value.predicates.map(e=>[e.predicate,e]))),Lt=e=>e.startsWith("dgraph.");async function ce(){let{
data:e}=await N("/query",{type:"application/dql",body:"schema {}"});T.value={predicates:(e.schema??[]).filter(t=>!Lt(t.predicate)),types:(e.types??[]).filter(t=>!Lt(
t.name))},Te.value=!0}function E(e){let[,t,n]=/^(~?)(.*)$/s.exec(e);return/^[\w.-]+$/.test(n)?e:`${t}<${n}>`}var Ne=Er(()=>{let e=n=>{let r=n.predicate.split(/[./]/).
at(-1),s=["name","title","label"].indexOf(r);return s>=0?s+(r===n.predicate?0:3):n.unique?6:7};return T.value.predicates.filter(n=>(n.type==="string"||n.type===
"default")&&e(n)<7).sort((n,r)=>e(n)-e(r)).map(n=>n.predicate)});function ae(e){for(let t of Ne.value){let n=Object.keys(e).filter(a=>a===t||a.startsWith(`${t}@`)),
r=[...navigator.languages.map(a=>a.slice(0,2)),"en"],s=n.find(a=>a===t)??n.find(a=>r.some(i=>a.includes(`@${i}`)))??n[0],o=s&&e[s];if(o)return String(Array.isArray(
o)?o[0]:o)}return String(e.uid??"")}async function Mt(e,t=10,n){let r=e.trim();if(/^0x[0-9a-f]+$/i.test(r))return[{uid:r,label:r,type:"uid"}];let s=Ne.value.slice(0,4).flatMap((l,c)=>ga(l,r).map((u,d)=>`\
q${c}_${d}(func: ${u}, first: ${t}) { uid dgraph.type label: ${Xe(l)} }`));if(r===""||s.length===0)return[];let{data:o}=await U(`{ ${s.join(`
`)} }`,{signal:n}),a=new Map;for(let l of Object.values(o).flat())a.set(String(l.uid),$n(l));let i=l=>l.label.toLowerCase()===r.toLowerCase()?0:l.label.toLowerCase().
startsWith(r.toLowerCase())?1:2;return[...a.values()].sort((l,c)=>i(l)-i(c)||l.label.localeCompare(c.label)).slice(0,t)}function $n(e){let t=e.label??ae(e);return{
uid:String(e.uid),label:String(Array.isArray(t)?t[0]:t),type:Sn(e)}}var Sn=e=>String(e["dgraph.type"]?.[0]??""),Xe=e=>E(e)+(G.value.get(e)?.lang?"@en:.":"");function Ce(){
let e=Ne.value[0];return e?`name: ${Xe(e)}`:"uid"}function ga(e,t){let{lang:n,tokenizer:r=[]}=G.value.get(e),s=E(e)+(n?"@.":""),o=JSON.stringify(t),a=r.some(i=>i!==
"trigram")?[`eq(${s}, ${o})`]:[];return r.includes("trigram")&&t.length>=3?[...a,`regexp(${s}, /${t.replace(/[^\p{L}\p{N}\s]/gu,"\\$&")}/i)`]:r.includes("term")?
[...a,`allofterms(${s}, ${o})`]:r.includes("fulltext")?[...a,`alloftext(${s}, ${o})`]:a}function Lr(e){let t=Ce(),n=e.predicates.filter(l=>l.type==="uid"),r=n.findLast(l=>l.count&&l.list)??n[0],s=e.predicates.find(l=>l.type==="datetime"),o=e.predicates.
find(l=>l.tokenizer?.includes("term")),a=[],i=(l,c)=>a.push({title:l,text:`# ${l}
{
${c}
}
`});if(r){let l=E(r.predicate);i(`Which nodes have the most ${r.predicate}?`,`  var(func: has(${l})) { n as count(${l}) }
  most(func: uid(n), orderdesc: val(n), first: 3) {
    ${t}
    count(${l})
    ${l} (first: 20) { ${t} }
  }`)}if(s){let l=E(s.predicate);i(`What has the latest ${s.predicate}?`,`  latest(func: has(${l}), orderdesc: ${l}, first: 10) {
    ${t}
    ${l}
  }`)}if(o){let l=E(o.predicate);i(`Search the words of ${o.predicate}`,`  found(func: anyofterms(${l}${o.lang?"@.":""}, "moon star"), first: 20) {
    ${t}
  }`)}if(a.length===0&&e.predicates[0]){let{predicate:l}=e.predicates[0];a.push({title:`Ten nodes with ${l}`,text:Tn(l)})}return a.slice(0,3)}function Tn(e){let n=G.
value.get(e)?.type==="uid"?`${E(e)} (first: 10) { ${Ce()} }`:Xe(e),r=Ne.value[0]===e?"uid":Ce();return`# Ten nodes with ${e}
{
  nodes(func: has(${E(e)}), first: 10) {
    ${r}
    ${n}
  }
}
`}import{signal as ba}from"../lib/preact.js";var va=500,ie=ba([]),ya=new Promise(e=>{let t=indexedDB.open("dragg",1);t.onupgradeneeded=()=>t.result.createObjectStore(
"queries",{keyPath:"text"}),t.onsuccess=()=>e(t.result),t.onerror=()=>e(void 0)});async function Mr(){return(await ya)?.transaction("queries","readwrite").objectStore(
"queries")}async function jr(){let e=(await Mr())?.getAll();e&&(e.onsuccess=()=>ie.value=[...ie.value,...e.result].sort((t,n)=>n.at-t.at))}async function Nn(e){
let t=ie.value.find(n=>n.text===e.text);await qr({...e,at:Date.now(),saved:t?.saved})}async function jt(e,t,n){let r=ie.value.find(s=>s.text===e);await qr({...r??
{text:e,values:t,at:Date.now()},saved:n})}async function qr(e){let t=[e,...ie.value.filter(s=>s.text!==e.text)].sort((s,o)=>o.at-s.at),n=t.filter(s=>!s.saved).slice(
va);ie.value=t.filter(s=>!n.includes(s));let r=await Mr();r?.put(e);for(let s of n)r?.delete(s.text)}import{h as m,useEffect as La,useRef as Ma,useState as Dt}from"../lib/preact.js";import{h as tt,useEffect as _r,useRef as Cn}from"../lib/preact.js";import{signal as Ir}from"../lib/preact.js";var Ar="dragg.theme",Dr=matchMedia("(prefers-color-scheme: dark)"),Fe=Ir(localStorage.getItem(Ar)??"system"),et=Ir(!1);
function Fr(){et.value=Fe.value==="dark"||Fe.value==="system"&&Dr.matches,document.documentElement.dataset.theme=et.value?"dark":"light"}Fe.subscribe(e=>{localStorage.
setItem(Ar,e),Fr()});Dr.addEventListener("change",Fr);var de=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function qt({title:e,unit:t,colourName:n,times:r,values:s}){let o=Cn(null),a=Cn(void 0),i=Cn([[],[]]);i.current=[r,s.map(c=>isNaN(c)?null:c)],_r(()=>{let c=!0;return import("./charts.js").
then(({createChart:u})=>{!c||!o.current||(a.current=u(o.current,de(n),de("dim"),de("line")),a.current.set(...i.current))}),()=>{c=!1,a.current?.remove(),a.current=
void 0}},[et.value]),_r(()=>a.current?.set(...i.current),[r]);let l=s.findLast(c=>!isNaN(c));return tt("figure",null,tt("figcaption",null,tt("span",{class:"dim"},
e)," ",tt("b",null,l===void 0?"\u2013":l<10?l.toFixed(1):Math.round(l))," ",tt("span",{class:"dim"},t)),tt("div",{ref:o,"aria-hidden":"true"}))}function ue(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=1e3&&n<t.length-1;n++)e/=1e3;return`${n===0||e>=100?Math.round(e):e.toFixed(1)} ${t[n]}`}function It(e){
return e<1?"less than a second":e<100?`${Math.round(e)} s`:e<6e3?`${Math.round(e/60)} min`:`${Math.round(e/3600)} h`}import{h as D,useMemo as Ta,useState as Zr}from"../lib/preact.js";var Pn=async()=>(await N("/v1/tablets")).tablets;async function Gr(){let e=N("/v1/queries").catch(()=>({queries:[]})),[t,n,r,s,o,a,i]=await Promise.all([N("/v1/\
nodes"),N("/v1/groups"),Pn(),N("/v1/moves"),N("/v1/operations"),N("/v1/rebalance/plan"),N("/v1/topology")]);return{queries:(await e).queries,nodes:t.nodes,groups:n.
groups,tablets:r,moves:s.moves,operations:o.operations,plan:a,sites:i}}var ye=(e,t,n={})=>N(`/v1/${t}`,{method:e,type:"application/json",body:JSON.stringify(n)}),
zr=(e,t)=>ye("POST",`nodes/${e}/${t?"drain":"undrain"}`),Wr=(e,t)=>ye("POST",`groups/${e}/leader`,{node:t}),Jr=(e,t)=>ye("POST",`tablets/${encodeURIComponent(e.
predicate)}/move`,{group:t,namespace:e.namespace});function Br(e,t){let n=`tablets/${encodeURIComponent(e.predicate)}/pin`;return t?ye("PUT",n,{group:e.group,namespace:e.
namespace}):ye("DELETE",`${n}?namespace=${e.namespace}`)}var Qr=e=>ye("POST",`tablets/${encodeURIComponent(e.predicate)}/join`,{namespace:e.namespace}),Vr=e=>ye(
"DELETE",`moves/${e}`),Hr=e=>ye("DELETE",`queries/${e}`),Kr=()=>ye("POST","rebalance/run"),Ur=async()=>await ye("POST","nodes");import{computed as ha,signal as wa}from"../lib/preact.js";var yt=2,On=1,nt=wa(void 0);async function Yr(){if(!A.value){nt.value=void 0;return}let e="{ getCurrentUser { groups { name rules { predicate permission } } } }",
{data:t}=await N("/admin",{type:"application/json",body:JSON.stringify({query:e})}),n=t?.getCurrentUser?.groups??[],r=new Map;for(let s of n.flatMap(o=>o.rules??
[]))r.set(s.predicate,(r.get(s.predicate)??0)|s.permission);nt.value=n.some(s=>s.name==="guardians")?void 0:r}function Pe(e,t){return nt.value?(t===void 0?[...nt.
value.values()]:[nt.value.get(t)??0,nt.value.get("dgraph.all")??0]).some(r=>(r&e)!==0):!0}var xa=/^(localhost|.*\.localhost|127\..*|\[::1\])$/.test(location.hostname),
pe=ha(()=>A.value?Ae.value===""?"Only guardians of namespace 0 can change the cluster.":"":xa||location.protocol==="https:"?"":"Without access control, the clus\
ter can only be changed from the machine of a node.");import{h as En,useLayoutEffect as ka,useRef as $a,useState as Sa}from"../lib/preact.js";function rt({label:e,count:t,height:n,header:r,role:s="table",render:o}){
let a=$a(null),[i,l]=Sa({top:0,height:600});ka(()=>{let p=()=>a.current&&l({top:a.current.scrollTop,height:a.current.clientHeight}),v=new ResizeObserver(p);return v.
observe(a.current),()=>v.disconnect()},[]);let c=Math.max(0,Math.floor(i.top/n)-10),u=Math.min(t,Math.ceil((i.top+i.height)/n)+10),d=[];for(let p=c;p<u;p++)d.push(
o(p));return En("div",{class:"grid",ref:a,role:s,"aria-label":e,"aria-rowcount":s==="table"?t:void 0,tabIndex:0,onScroll:p=>l({top:p.currentTarget.scrollTop,height:p.
currentTarget.clientHeight})},r,En("div",{role:"presentation",style:{height:`${c*n}px`}}),d,En("div",{role:"presentation",style:{height:`${Math.max(0,t-u)*n}px`}}))}var Na=[["predicate","Tablet"],["group","Group"],["bytes","Size"],["load","Requests a second"]];function Xr({state:e,act:t}){let[n,r]=Zr(""),[s,o]=Zr("bytes"),a=e.
groups.filter(c=>c.id>0),i=Ta(()=>e.tablets.filter(u=>u.predicate.toLowerCase().includes(n.toLowerCase())&&!Lt(u.predicate)).sort((u,d)=>s==="predicate"?u.predicate.
localeCompare(d.predicate):Number(d[s]??0)-Number(u[s]??0)),[e.tablets,n,s]),l=D("div",{role:"row",class:"header tablet"},Na.map(([c,u])=>D("div",{role:"columnh\
eader",class:c==="bytes"||c==="load"?"number":"","aria-sort":s===c?c==="predicate"?"ascending":"descending":void 0},D("button",{onClick:()=>o(c)},u,s===c&&" \u2193"))));
return D("section",{class:"panel tablets","aria-label":"Tablets"},D("div",{class:"head"},D("h2",null,"Tablets"),D("input",{type:"search","aria-label":"Find a ta\
blet",placeholder:"Find a tablet",value:n,onInput:c=>r(c.currentTarget.value)}),D("span",{class:"dim"},i.length)),D(rt,{label:"Tablets",count:i.length,height:33,
header:l,render:c=>D(Ca,{key:i[c].predicate,tablet:i[c],groups:a.map(u=>u.id),act:t})}))}function Ca({tablet:e,groups:t,act:n}){return D("div",{role:"row",class:"\
tablet"},D("div",{role:"cell"},D("code",null,e.predicate),e.predicate.includes("@")&&D("button",{"aria-label":`Join ${e.predicate} and the other parts`,disabled:pe.
value!=="",onClick:()=>n(()=>Qr(e))},"Join parts")),D("div",{role:"cell"},t.length>1&&!e.moving_to?D("select",{"aria-label":`Group of ${e.predicate}`,disabled:pe.
value!==""||e.pinned_to===e.group,value:e.group,onChange:r=>n(()=>Jr(e,Number(r.currentTarget.value)))},t.map(r=>D("option",null,r))):e.moving_to&&e.moving_to!==
e.group?`${e.group} \u2192 ${e.moving_to}`:e.group,(t.length>1||e.pinned_to>0)&&D("button",{"aria-label":`${e.pinned_to?"Unpin":"Pin"} ${e.predicate}`,title:e.pinned_to?
`Pinned to group ${e.pinned_to}`:"Keep it in this group",disabled:pe.value!=="",onClick:()=>n(()=>Br(e,!e.pinned_to))},e.pinned_to?"Unpin":"Pin")),D("div",{role:"\
cell",class:"number"},e.bytes===null?"":ue(e.bytes)),D("div",{role:"cell",class:"number"},e.load?.toFixed(1)))}import{signal as Pa}from"../lib/preact.js";var es=2e3,Oa=10*6e4/es,_e=Pa([]),At;function Ea(e,t){let n={},r=[];for(let[,s,o,a]of e.matchAll(/^dragg_request_duration_seconds_(bucket|count)\{([^}]*)\} (\S+)$/gm)){
let i=/kind="(\w+)"/.exec(o)[1];s==="count"?n[i]=Number(a):i==="query"&&r.push([Number(/le="([^"]+)"/.exec(o)[1].replace("+Inf","Infinity")),Number(a)])}return{
at:t,counts:n,buckets:r}}function Ra(e,t){let n=t.at-e.at,r=(...i)=>i.reduce((l,c)=>l+((t.counts[c]??0)-(e.counts[c]??0)),0)/n,s=t.buckets.map(([i,l],c)=>[i,l-(e.
buckets[c]?.[1]??0)]),o=s.at(-1)?.[1]??0,a=s.find(([,i])=>i>=o*.99);return{at:t.at,queries:r("query"),changes:r("mutate","commit"),p99:o>0?(a?.[0]??NaN)*1e3:NaN}}
function ts(){let e=async()=>{if(document.hidden)return;let n=await fetch("/metrics",{headers:Ze()}).catch(()=>{});if(!n?.ok)return;let r=Ea(await n.text(),Date.
now()/1e3);At&&r.at-At.at<30&&(_e.value=[..._e.value,Ra(At,r)].slice(-Oa)),At=r};e();let t=setInterval(()=>{e()},es);return()=>clearInterval(t)}function ns(){let[e,t]=Dt(),[n,r]=Dt(""),[s,o]=Dt(""),a=Ma("");a.current=s;let i=()=>Gr().then(u=>(t(u),o("")),u=>o(u instanceof J&&u.class==="denied"?"denied":
u.message));La(()=>{i();let u=setInterval(()=>!document.hidden&&a.current!=="denied"&&void i(),2e3),d=ts();return()=>{clearInterval(u),d()}},[]);let l=u=>{r(""),
u().then(i,d=>r(d.message))};if(s==="denied")return m("main",null,m("section",{class:"panel"},m("div",{class:"empty"},m("h1",null,"Cluster"),m("p",null,"Only op\
erators see the state of the cluster. Log in as a guardian of namespace 0."))));let c=_e.value.map(u=>u.at);return m("main",{class:"cluster"},m("section",{class:"\
panel charts","aria-label":"Charts"},m("h1",{class:"hidden"},"Cluster"),m(qt,{title:"Queries",unit:"a second",colourName:"n1",times:c,values:_e.value.map(u=>u.queries)}),
m(qt,{title:"99 % of queries take at most",unit:"ms",colourName:"n2",times:c,values:_e.value.map(u=>u.p99)}),m(qt,{title:"Changes",unit:"a second",colourName:"n\
3",times:c,values:_e.value.map(u=>u.changes)}),m("p",{class:"small dim"},"of the node that serves this page, ",location.host)),pe.value&&m("p",{class:"panel not\
ice dim"},pe.value),n&&m("p",{class:"panel notice error",role:"alert"},n),s&&m("p",{class:"panel notice error",role:"alert"},s),e&&m(ja,{state:e,act:l}),e&&e.queries.
length>0&&m(Da,{queries:e.queries,act:l}),e&&e.sites.topology.sites?.length?m(Fa,{sites:e.sites}):null,e&&m(Xr,{state:e,act:l}))}function ja({state:e,act:t}){let{
nodes:n,groups:r,moves:s,operations:o,plan:a}=e,i=n.filter(d=>d.unresponsive).length,l=o.filter(d=>d.kind==="drain"&&d.state==="running"),c=o.filter(d=>d.kind===
"join"),u=r.length>2?[...a.notes,...a.waiting]:[];return m("section",{class:"panel","aria-label":"Groups"},m("div",{class:"head"},m("h2",null,i===0?"All nodes r\
espond":m("span",{class:"bad"},i," of ",n.length," nodes do not respond")),m("span",{class:"fill"}),n.length<=2?m(Aa,null):a.moves.length>0&&m("span",{class:"ro\
w"},m("span",{class:"dim",title:a.moves.map(d=>`${d.predicate}: ${d.reason}`).join(`
`)},"Planned moves:"," ",a.moves.map(d=>`${d.predicate} \u2192 group ${d.to}`).slice(0,2).join(", "),a.moves.length>2&&" \u2026"),m("button",{class:"framed",disabled:a.
blocked.length>0||pe.value!=="",title:a.blocked.join(`
`),onClick:()=>t(()=>Kr())},"Rebalance"))),m("ul",{class:"groups"},r.map(d=>m(qa,{key:d.id,group:d,nodes:n.filter(p=>p.group===d.id),isOnly:r.length<=2,act:t})),
s.map(d=>m("li",{class:"row",key:d.id},m("code",null,d.predicate)," ",d.from===d.to?`is joined with its next part in group ${d.to}`:`moves from group ${d.from} \
to ${d.to}`,d.step&&`: ${d.step}, ${ue(d.bytes)}`,m("button",{disabled:pe.value!=="",onClick:()=>t(()=>Vr(d.id))},"Cancel"))),l.map(d=>m("li",{class:"row",key:d.
id},"Node ",d.node," is being drained. ",d.reason)),c.map(d=>m("li",{class:"row",key:d.id},m("code",null,d.predicate)," is being joined: ",d.reason)),u.map(d=>m(
"li",{class:"row small dim",key:d},"Rebalancing: ",d))))}function qa({group:e,nodes:t,isOnly:n,act:r}){return m("li",{class:"group"},m("b",null,e.id===0?"Zeros":
`Group ${e.id}`),m("ul",null,t.map(s=>m(Ia,{key:s.address,node:s,canDrain:s.kind==="alpha"&&!(n&&t.length===1),canLead:t.length>1&&s.kind==="alpha",act:r}))),e.
id>0&&m("span",{class:"dim"},e.tablets," tablets, ",ue(e.bytes)))}function Ia({node:e,canDrain:t,canLead:n,act:r}){let s=[e.leader&&"leads",e.learner&&"learner",
e.draining&&"draining",e.unresponsive&&"does not respond"].filter(Boolean).join(", ");return m("li",{class:"row"},m("i",{class:`dot ${e.unresponsive?"off":""}`}),
m("span",null,e.kind," ",e.id)," ",m("span",{class:e.unresponsive?"bad":"dim"},s)," ",m("span",{class:"small dim"},e.address),n&&!e.leader&&!e.learner&&!e.unresponsive&&
m("button",{disabled:pe.value!=="",onClick:()=>r(()=>Wr(e.group,e.id))},"Let lead"),t&&m("button",{disabled:pe.value!=="",onClick:()=>r(()=>zr(e.id,!e.draining))},
e.draining?"End draining":"Drain"))}function Aa(){let[e,t]=Dt("");return e===""?m("button",{class:"framed",onClick:()=>{Ur().then(n=>t(n.command),n=>t(n.message))}},
"Add a node\u2026"):m("code",{class:"command"},e)}function Da({queries:e,act:t}){return m("section",{class:"panel","aria-label":"Running queries"},m("div",{class:"\
head"},m("h2",null,"Running queries")),m("ul",{class:"groups"},e.map(n=>m("li",{class:"row",key:n.id},m("code",{class:"cut",title:n.text},n.text.replace(/\s+/g,
" ")),m("span",{class:"fill"}),m("span",{class:"dim"},n.user," ",(n.age_ms/1e3).toFixed(1)," s, ",ue(n.memory_bytes)),m("button",{class:"danger",onClick:()=>t(()=>Hr(
n.id))},"Cancel")))))}function Fa({sites:e}){return m("section",{class:"panel","aria-label":"Sites"},m("div",{class:"head"},m("h2",null,"Sites")),m("ul",{class:"\
groups"},e.topology.sites.filter(t=>!t.removed).map(t=>{let n=e.progress?.find(s=>s.site===t.name),r=n?.received?Math.max(0,Math.round((Date.now()-Date.parse(n.
received))/1e3)):void 0;return m("li",{class:"row",key:t.id},m("i",{class:`dot ${n?.error?"off":""}`}),m("b",null,t.name),m("span",{class:"dim"},t.name===e.site?
"this cluster":`${n?.merged.toLocaleString("en")??0} values and edges merged`,r!==void 0&&`, ${r} s behind`,t.leaving&&", leaving"),n?.error&&m("span",{class:"b\
ad"},n.error))})))}import{h as F,useEffect as ei,useState as Os}from"../lib/preact.js";import{h as O,useEffect as ss,useRef as os,useState as Ge}from"../lib/preact.js";function st(e,t,n="text/plain"){let r=document.createElement("a");r.href=URL.createObjectURL(t instanceof Blob?t:new Blob([t],{type:n})),r.download=e,r.click(),
setTimeout(()=>URL.revokeObjectURL(r.href),1e4)}var rs=2e8;function as(e,t,n,r){let s=new Worker("/ui/dist/importer.js",{type:"module"}),o={kind:"start",file:e,type:t,isDryRun:n,headers:Ze()};return s.onmessage=
({data:a})=>r(a),s.postMessage(o),()=>s.terminate()}function is(){let[e,t]=Ge(),[n,r]=Ge(!1),[s,o]=Ge(),a=os(null);return Pe(yt)?e&&s!==void 0?O(Ga,{file:e,type:s,
again:()=>(o(void 0),t(void 0))}):O("div",{class:`import ${n?"over":""}`,onDragOver:i=>(i.preventDefault(),r(!0)),onDragLeave:()=>r(!1),onDrop:i=>(i.preventDefault(),
r(!1),t(i.dataTransfer?.files[0]))},O("p",null,"Drop a file here: CSV, JSON, N-Quads, Turtle or GraphML, also compressed."),O("button",{class:"framed",onClick:()=>a.
current?.click()},"Choose a file"),O("input",{ref:a,type:"file",hidden:!0,"aria-label":"File",onChange:i=>t(i.currentTarget.files?.[0])}),e&&e.size>rs&&O("p",null,
"This file has ",ue(e.size),". Load it with the command, which is faster: ",O("code",null,"dragg live -f ",e.name)),e&&e.size<=rs&&O(_a,{file:e,start:o})):O("p",
{class:"import dim"},"You may read data, but not change it.")}function _a({file:e,start:t}){let[n,r]=Ge(),[s,o]=Ge("");ss(()=>(r(void 0),as(e,"",!0,r)),[e]);let a=n?.
plan;return O("div",{class:"chosen"},O("h2",null,e.name,", ",ue(e.size)),n?.error&&O("p",{class:"bad"},n.error),!a&&!n?.error&&O("p",{role:"status"},"Checking t\
he file\u2026"),a&&O("p",null,a.records.toLocaleString("en")," records, ",a.file.slice(e.name.length+2),"."),a?.predicates&&O("p",{class:"dim"},"New predicates.\
 Their types follow from all values; define them in Schema to choose others."),a?.predicates&&O("pre",{class:"mono",tabIndex:0,"aria-label":"New predicates"},a.
predicates.join(`
`)),a?.notes?.map(i=>O("p",{class:"warn"},i)),a?.notes?.some(i=>i.includes(" --"))&&O("p",{class:"dim"},"The flags are those of ",O("code",null,"dragg live -f ",
e.name),"."),a?.file.includes(": table ")&&O("label",{class:"row"},"Type of the new nodes ",O("input",{value:s,onInput:i=>o(i.currentTarget.value)})),a&&O("butt\
on",{class:"run",onClick:()=>t(s)},"Import"))}function Ga({file:e,type:t,again:n}){let[r,s]=Ge(),[o,a]=Ge(!1),i=os(Date.now()).current,l=o||r?.isDone===!0;ss(()=>l?
void ce():as(e,t,!1,s),[l]);let{facts:c=0,skipped:u=[],notes:d=[],error:p="",counts:v,plan:R}=r??{},g=(Date.now()-i)/1e3,P=v&&R?.records?(v.loaded+v.skipped)/R.
records:0,f=w=>w.toLocaleString("en");return O("div",{class:"import"},O("h2",null,e.name),O("progress",{"aria-label":`Import of ${e.name}`,value:P}),O("p",{role:"\
status"},f(c)," ",l?`facts imported in ${g.toFixed(1)} s`:`facts, ${f(Math.round(c/g))} a second`,!l&&P>.05&&`, ${It(g*(1-P)/P)} left`,".",o&&" Stopped; the ser\
ver may have stored some more.",r?.isDone&&!p&&v&&` ${f(v.records)} records read = ${f(v.loaded)} loaded + ${f(v.skipped)} skipped.`),p&&O("p",{class:"bad"},p),
d.map(w=>O("p",{class:"warn"},w)),u.length>0&&O("p",{class:"warn"},u.length," skipped. The first: ",u[0].reason," ",O("button",{onClick:()=>st("skipped.txt",u.map(
w=>`# ${w.reason}
${w.text}
`).join(""))},"Save them")),O("div",{class:"row"},!l&&O("button",{onClick:()=>a(!0)},"Stop"),l&&O("button",{class:"framed",onClick:n},"Import another file")))}import{h as $,useEffect as Ha,useState as kt}from"../lib/preact.js";var za=e=>typeof e=="object"&&e!==null&&!Array.isArray(e),Ft=e=>typeof e=="number"||typeof e=="bigint";function Oe(e){let t=Array.isArray(e)?e:[e];return t.every(
n=>za(n)&&!("coordinates"in n))?t:[]}function Rn(e){let t=new Map,n=(r,s)=>{for(let[o,a]of Object.entries(r)){let i=a===null?[]:Oe(a);if(i.length===0)continue;let l=[
...s,o];if(t.set(JSON.stringify(l),l),l.length<20)for(let c of i)n(c,l)}};return n(e,[]),[...t.values()].sort((r,s)=>r.length-s.length)}function ls(e){let t=Rn(
e);return t.find(n=>cs(e,n).reduce((r,s)=>r+s.nodes.length,0)>1)??t[0]??[]}function cs(e,t){let n=[{parent:void 0,nodes:[e]}];for(let r of t)n=n.flatMap(({nodes:s})=>s.
map(o=>({parent:o,nodes:o[r]==null?[]:Oe(o[r])})));return n}function ds(e,t,n,r){let s=cs(e,t),o=new Set;for(let u of s.flatMap(d=>d.nodes))for(let d of Object.
keys(u))(d!=="uid"||n)&&o.add(d);let a=[...o],i=t.length>1&&s.filter(u=>u.nodes.length>0).length>1,l=s.flatMap(({parent:u,nodes:d})=>d.map(p=>[...i?[r(u)]:[],...a.
map(v=>us(p[v],n))]));return{columns:(i?[t.at(-2),...a]:a).map((u,d)=>({name:u,isNumber:l.some(p=>p[d]!=null)&&l.every(p=>p[d]==null||Ft(p[d]))})),rows:l}}function us(e,t){
if(e==null||Ft(e)||typeof e=="boolean")return e;let r=Oe(e).map(s=>{let o=Object.keys(s).filter((l,c,u)=>l!=="uid"||t||u.length===1),[a,...i]=o.map(l=>us(s[l],t));
return i.length>0?`${_(a)} (${i.map(_).join("; ")})`:a});return r.length>0?r.length===1?r[0]:r.map(_).join(", "):Array.isArray(e)?e.map(_).join(", "):_(e)}function _(e){
return e==null?"":typeof e=="object"?JSON.stringify(e):String(e).replace(/^(\d{4}-\d\d-\d\d)T00:00:00Z$/,"$1")}function ps(e,t,n){let r=(s,o)=>{if(s==null||o==null)
return s==null?o==null?0:1:-1;let a=Ft(s)&&Ft(o)?+(s>o)-+(s<o):String(s).localeCompare(String(o),void 0,{numeric:!0});return n?-a:a};return[...e].sort((s,o)=>r(
s[t],o[t]))}function Ln(e){let t=n=>{let r=typeof n=="string"&&/^(\s*[-=+@＝＋－＠]|[\t\r])/.test(n)?`'${n}`:_(n);return/[",;\t\r\n]/.test(r)?`"${r.replaceAll(
'"','""')}"`:r};return[e.columns.map(n=>n.name),...e.rows].map(n=>n.map(t).join(",")).join(`
`)}var ht={nodes:new Map,edges:new Map},me=e=>e.type||e.edge||"node";function _t(e,t,n){return t.startsWith("~")?{from:n,to:e,name:t.slice(1)}:{from:e,to:n,name:t}}
function Mn(e,t,n){let r=new Map(e.nodes),s=new Map(e.edges);for(let a of t){let i=r.get(a.uid),l=a.label!==a.uid?a.label:i?.label??a.label;r.set(a.uid,{...a,label:l,
type:a.type||(i?.type??""),edge:i?.edge||a.edge})}let o=new Map;for(let a of s.values())o.set(`${a.from} ${a.to}`,a);for(let a of n){let i=o.get(`${a.to} ${a.from}`);
i&&i.name!==a.name||a.from===a.to||(s.set(`${a.from} ${a.name} ${a.to}`,a),o.set(`${a.from} ${a.to}`,a))}return{nodes:r,edges:s}}function Gt(e,t){let n=new Map,
r=[],s=(o,a)=>{let i=String(o.uid??"");if(i){let l=t(o),c=n.get(i),u=o["dgraph.type"]?.[0]??"";n.set(i,{uid:i,label:l===i&&c?c.label:l,type:u||(c?.type??""),edge:c?.
edge||a})}for(let[l,c]of Object.entries(o))for(let u of c===null?[]:Oe(c))s(u,l.replace(/^~/,"")),i&&u.uid&&r.push(_t(i,l,String(u.uid)))};for(let[o,a]of Object.
entries(e))for(let i of Oe(a))s(i,o);return Mn(ht,[...n.values()],r)}function ms(e,t){return{nodes:new Map([...e.nodes].filter(([n])=>n!==t)),edges:new Map([...e.
edges].filter(([,n])=>n.from!==t&&n.to!==t))}}function fs(e,t,n){let r=new Map;for(let{from:i,to:l}of e.edges.values())for(let c of[i,l])r.set(c,(r.get(c)??0)+1);
let s=[...e.nodes.values()].sort((i,l)=>(r.get(l.uid)??0)-(r.get(i.uid)??0)).slice(0,t),o=new Map(s.map(i=>[i.uid,i])),a=[...e.edges].filter(([,i])=>o.has(i.from)&&
o.has(i.to)).slice(0,n);return{nodes:o,edges:new Map(a)}}function zt(e){let t=new Map;for(let n of e.nodes.values())t.set(me(n),(t.get(me(n))??0)+1);return[...t].
sort((n,r)=>r[1]-n[1])}var jn=25,wt=()=>`uid dgraph.type ${Ne.value.slice(0,3).map((e,t)=>`label${t}: ${Xe(e)}`).join(" ")}`;function ze(e,t=""){let n=e.label0??e.label1??e.label2??ae(
e);return{uid:String(e.uid),label:String(Array.isArray(n)?n[0]:n),type:Sn(e),edge:t.replace(/^~/,"")}}function qn(e){return e.filter(t=>t.type==="uid").flatMap(
t=>t.reverse?[t.predicate,`~${t.predicate}`]:[t.predicate])}async function In(e){let t=T.value.predicates.filter(l=>l.type!=="password"),n=t.filter(l=>l.type!==
"uid").map(l=>`${E(l.predicate)}${l.lang?"@*":""}`),r=qn(t),s=r.map((l,c)=>`e${c}: count(${E(l)})`),[o]=await vt(`{ node(func: uid(${e})) { uid dgraph.type ${[...n,
...s].join(`
`)} } }`),a=o??{uid:e},i=l=>l!=="uid"&&l!=="dgraph.type"&&!/^e\d+$/.test(l);return{node:{...ze(a),label:$n(a).label},types:a["dgraph.type"]??[],values:Object.entries(
a).filter(([l])=>i(l)),edges:r.flatMap((l,c)=>Number(a[`e${c}`]??0)>0?[[l,Number(a[`e${c}`])]]:[])}}async function vs(e,t,n=0){if(t.length===0)return{nodes:[],edges:[]};
let r=t.map((a,i)=>`e${i}: ${E(a)} (first: ${jn}, offset: ${n}) { ${wt()} }`),[s]=await vt(`{ node(func: uid(${e})) { ${r.join(`
`)} } }`),o=t.flatMap((a,i)=>[s?.[`e${i}`]??[]].flat().map(l=>({name:a,node:l})));return{nodes:o.map(({name:a,node:i})=>ze(i,a)),edges:o.map(({name:a,node:i})=>_t(
e,a,String(i.uid)))}}async function Wt(e){return(await vt(`{ nodes(func: uid(${e.join(", ")})) { ${wt()} } }`)).map(n=>ze(n))}var Wa=200,gs=12;function bs(e,t,n,r){
let s=qn(T.value.predicates).map(E).join(`
    `);return`{
  path as shortest(from: ${e}, to: ${t}, numpaths: ${n}, depth: ${r}) {
    ${s}
  }
  nodes(func: uid(path)) { ${Ce()} }
}`}async function ys(e,t){let n=(await U(bs(e,t,1,gs))).data._path_?.[0],r=Number(n?._weight_??gs),s=bs(e,t,Wa,r);if(!n)return{nodes:[],edges:[],text:s};let o=((await U(
s)).data._path_??[]).flatMap(Ja),a=[...new Set(o.flatMap(i=>[i.from,i.to]))];return{nodes:await Wt(a),edges:o,text:s}}function Ja(e){let t=[];for(let n=e;n;){let r=Object.
entries(n).find(([,s])=>typeof s=="object"&&s!==null);if(!r)break;t.push(_t(String(n.uid),r[0],String(r[1].uid))),n=r[1]}return t}async function hs(){let e=T.value.
types.map(r=>r.name);if(e.length===0)return[];let{data:t}=await U(`{ ${e.map((r,s)=>`t${s}(func: type(${E(r)})) { count(uid) }`).join(`
`)} }`);return e.map((r,s)=>[r,Number(t[`t${s}`]?.[0]?.count??0)]).filter(([,r])=>r>0).sort((r,s)=>s[1]-r[1])}async function ws(e){let t=qn(T.value.predicates).
slice(0,20),n=t.map((a,i)=>`c${i} as count(${E(a)})`).join(`
`),r=t.map((a,i)=>`c${i}`).join(" + "),s=t.length>0?"orderdesc: val(n), ":"";return(await vt(`{
  ${t.length>0?`var(func: type(${E(e)})) { ${n} n as math(${r}) }`:""}
  nodes(func: ${t.length>0?"uid(n)":`type(${E(e)})`}, ${s}first: 12) { ${wt()} }
}`)).map(a=>({uid:String(a.uid),label:ze(a).label,type:e}))}var xs=e=>({uid:"_:new",startTs:0,types:e?[e]:[],values:{},edges:{}}),ot=e=>e.replace(/@[\w-]*$/,""),Ba=200;async function xt(e){let t=T.value.predicates.filter(
a=>a.type!=="password"),n=t.map((a,i)=>a.type==="uid"?`e${i}: ${E(a.predicate)} (first: ${Ba}) { ${wt()} }`:E(a.predicate)+(a.lang?"@*":"")),{data:r,extensions:s}=await N(
"/query",{type:"application/dql",body:`{ node(func: uid(${e})) { dgraph.type ${n.join(`
`)} } }`}),o={uid:e,startTs:s.txn.start_ts,types:[],values:{},edges:{}};for(let[a,i]of Object.entries(r.node[0]??{})){let l=/^e(\d+)$/.exec(a);a==="dgraph.type"?
o.types=i:l?o.edges[t[Number(l[1])].predicate]=[i].flat().map(c=>({uid:String(c.uid),label:ze(c).label,type:ze(c).type})):o.values[a]=[i].flat().map(c=>typeof c==
"object"?JSON.stringify(c):String(c))}return o}function ks(e){let t=new Set([...Object.keys(e.values).map(ot),...Object.keys(e.edges)]);for(let n of T.value.types)
if(e.types.includes(n.name))for(let{name:r}of n.fields)t.add(r);return[...t].flatMap(n=>G.value.get(n)??[]).sort((n,r)=>+(n.type==="uid")-+(r.type==="uid"))}function Dn(e,t){
let n=t.uid.startsWith("_:")?t.uid:`<${t.uid}>`,r=[],s=[];for(let o of new Set([...Object.keys(e.values),...Object.keys(t.values)])){let[a,i]=[e.values[o]??[],(t.
values[o]??[]).filter(d=>d!=="")],l=ot(o),c=o.slice(l.length),u=G.value.get(l)?.list;if(u)for(let d of a)i.includes(d)||r.push(`${n} <${l}> ${JSON.stringify(d)}\
 .`);!u&&a.length>0&&i.length===0&&r.push(`${n} <${o}> * .`);for(let d of i)a.includes(d)||s.push(`${n} <${l}> ${JSON.stringify(d)}${c} .`)}for(let o of new Set(
[...Object.keys(e.edges),...Object.keys(t.edges)])){let[a,i]=[e.edges[o]??[],t.edges[o]??[]].map(l=>l.map(c=>c.uid));for(let l of a)i.includes(l)||r.push(`${n} \
<${o}> <${l}> .`);for(let l of i)a.includes(l)||s.push(`${n} <${o}> <${l}> .`)}for(let o of t.types)(!e.types.includes(o)||t.uid.startsWith("_:"))&&s.push(`${n}\
 <dgraph.type> ${JSON.stringify(o)} .`);for(let o of e.types)t.types.includes(o)||r.push(`${n} <dgraph.type> ${JSON.stringify(o)} .`);return{remove:r,set:s}}function $s(e,t,n){
let r={...n,values:{},edges:{},types:An(!0,String,e.types,t.types,n.types)};for(let s of Object.keys({...n.values,...t.values})){let o=G.value.get(ot(s))?.list===
!0;r.values[s]=An(o,String,e.values[s],t.values[s],n.values[s])}for(let s of Object.keys({...n.edges,...t.edges})){let o=G.value.get(s)?.list===!0;r.edges[s]=An(
o,a=>a.uid,e.edges[s],t.edges[s],n.edges[s])}return r}function An(e,t,n=[],r=[],s=[]){let[o,a]=[new Set(n.map(t)),new Set(r.map(t))],i=r.filter(u=>!o.has(t(u)));
if(!e&&i.length>0)return i;let l=new Set(i.map(t));return[...s.filter(u=>!l.has(t(u))&&(a.has(t(u))||!o.has(t(u)))),...i]}async function Ss(e,t){let{remove:n,set:r}=Dn(
e,t),s=e.startTs>0?`&startTs=${e.startTs}`:"",{data:o}=await N(`/mutate?commitNow=true${s}`,{type:"application/rdf",body:`{ delete {
${n.join(`
`)}
} set {
${r.join(`
`)}
} }`});return o.uids.new??t.uid}async function Ts(e){let t=[...Object.keys(e.values).map(ot),...Object.keys(e.edges),"dgraph.type"].map(n=>`<${e.uid}> <${n}> * \
.`);await N("/mutate?commitNow=true",{type:"application/rdf",body:`{ delete {
${[...new Set(t)].join(`
`)}
} }`})}import{h as We,useEffect as Qa,useId as Va,useState as Fn}from"../lib/preact.js";function at({label:e,choose:t}){let n=Va(),[r,s]=Fn(""),[o,a]=Fn(),[i,l]=Fn(0);Qa(()=>{if(r.trim()===""){a(void 0);return}let d=new AbortController,p=setTimeout(
()=>{Mt(r,10,d.signal).then(v=>{d.signal.aborted||(a(v),l(0))},()=>{})},60);return()=>{clearTimeout(p),d.abort()}},[r]);let c=d=>{d&&(s(""),t(d))},u=d=>{let p=o?.
length??0;if(d.key==="ArrowDown"||d.key==="ArrowUp")l((i+(d.key==="ArrowDown"?1:-1)+p)%Math.max(1,p));else if(d.key==="Enter")c(o?.[i]);else if(d.key==="Escape")
s("");else return;d.preventDefault()};return We("div",{class:"search"},We("input",{type:"text",role:"combobox","aria-label":e,placeholder:`${e}\u2026`,"aria-exp\
anded":o!==void 0,"aria-controls":n,"aria-activedescendant":o?.length?`${n}-${i}`:void 0,value:r,onInput:d=>s(d.currentTarget.value),onKeyDown:u}),We("ul",{id:n,
role:"listbox","aria-label":"Nodes",hidden:o===void 0},o?.map((d,p)=>We("li",{id:`${n}-${p}`,role:"option","aria-selected":p===i,onClick:()=>c(d)},We("span",{class:"\
cut"},d.label)," ",We("span",{class:"dim"},d.type||d.uid))),o?.length===0&&We("li",{role:"option","aria-selected":"false",class:"dim"},"No name contains \u201C",
r,"\u201D")))}function Ns({initial:e,saved:t,deleted:n}){let[r,s]=kt(e),[o,a]=kt(e),[i,l]=kt({}),[c,u]=kt(""),[d,p]=kt([]);Ha(()=>{s(e),a(e),l({})},[e]);let{remove:v,set:R}=Dn(
r,o),g=new Set([...v,...R].map(h=>h.split(" ")[1])).size,P=[...new Set([...ks(o),...T.value.predicates.filter(h=>d.includes(h.predicate))])],f=T.value.predicates.
filter(h=>!P.includes(h)&&h.type!=="password"),w=async()=>{u("");try{let h=await Ss(r,o);l({}),t(h)}catch(h){if(!(h instanceof J&&["aborted","conflict"].includes(
h.class))||o.uid==="_:new"){u(h.message);return}let je=await xt(o.uid),Zo=Object.keys({...r.values,...je.values}).filter(ut=>String(r.values[ut])!==String(je.values[ut]));
l(Object.fromEntries(Zo.map(ut=>[ut,je.values[ut]??[]]))),s(je),a($s(r,o,je)),u("Someone else has changed this node. Check the marked values, and save again.")}},
S=(h,H)=>a({...o,values:{...o.values,[h]:H}}),Se=(h,H)=>a({...o,edges:{...o.edges,[h]:H}}),fn=()=>{Ts(r).then(n,h=>u(h.message))};return $("form",{class:"node-f\
orm",onSubmit:h=>(h.preventDefault(),void w())},$("div",{class:"scroll fields"},$("label",null,$("span",null,"type"),$("input",{value:o.types.join(" "),list:"ty\
pes",onChange:h=>a({...o,types:h.currentTarget.value.split(/\s+/).filter(Boolean)})})),$("datalist",{id:"types"},T.value.types.map(h=>$("option",null,h.name))),
P.map(h=>h.type==="uid"?$(Za,{key:h.predicate,name:h.predicate,nodes:o.edges[h.predicate]??[],isList:h.list===!0,change:H=>Se(h.predicate,H)}):Ka(h,o).map(H=>$(
Ua,{key:H,field:H,predicate:h,values:o.values[H]??[],theirs:i[H],change:je=>S(H,je)}))),f.length>0&&$("select",{"aria-label":"Add a field",value:"",onChange:h=>p(
[...d,h.currentTarget.value])},$("option",{value:""},"Add a field\u2026"),f.map(h=>$("option",null,h.predicate)))),c&&$("p",{class:"notice bad",role:"alert"},c),
$("div",{class:"bar"},$("button",{class:"run",disabled:g===0},"Save",g>0&&` ${g} ${g===1?"change":"changes"}`),$("button",{type:"button",disabled:g===0,onClick:()=>a(
r)},"Undo"),$("span",{class:"fill"}),o.uid!=="_:new"&&$("button",{type:"button",class:"danger",onClick:()=>confirm(`Delete all values and edges of ${o.uid}?`)&&
fn()},"Delete\u2026")))}function Ka(e,t){let n=Object.keys(t.values).filter(r=>ot(r)===e.predicate);return n.length>0?n:[e.lang?`${e.predicate}@en`:e.predicate]}
function Ua({field:e,predicate:t,values:n,theirs:r,change:s}){let o=!Pe(yt,t.predicate),a=o?`You may read ${t.predicate}, but not change it.`:void 0,i=(u,d)=>$(
Ya,{label:d,type:t.type,isFixed:o,value:n[u]??"",change:p=>s(Object.assign([...n],{[u]:p}))}),l=$("span",null,e," ",$("i",{class:"small dim"},t.type)),c=r&&$("e\
m",{class:"warn"},"Now: ",r.join(", ")||"deleted");return t.list?$("div",{class:"edges",role:"group","aria-label":e,title:a},l,$("ul",null,[...n,""].map((u,d)=>$(
"li",{key:d},i(d,d<n.length?`${e} ${d+1}`:`Add to ${e}`)))),c):$("label",{title:a},l,i(0),c)}function Ya({label:e,type:t,isFixed:n,value:r,change:s}){return t===
"bool"?$("select",{disabled:n,value:r,onChange:o=>s(o.currentTarget.value)},$("option",{value:""},"\u2013"),$("option",null,"true"),$("option",null,"false")):t===
"string"||t==="default"?$("textarea",{"aria-label":e,disabled:n,rows:Math.min(6,r.split(`
`).length),value:r,onInput:o=>s(o.currentTarget.value)}):$("input",{"aria-label":e,disabled:n,value:_(r),inputMode:["int","float","bigfloat"].includes(t)?"decim\
al":void 0,onInput:o=>s(o.currentTarget.value)})}function Za({name:e,nodes:t,isList:n,change:r}){let s=!Pe(yt,e);return $("div",{class:"edges",role:"group","ari\
a-label":e},$("span",null,e),$("ul",null,t.map(o=>$("li",{key:o.uid},$("a",{href:`#data?node=${o.uid}`},o.label),$("button",{type:"button",disabled:s,"aria-labe\
l":`Remove ${o.label}`,onClick:()=>r(t.filter(a=>a!==o))},"\xD7"))),!s&&$("li",null,$(at,{label:`Add to ${e}`,choose:o=>r(n?[...t.filter(a=>a.uid!==o.uid),o]:[o])}))))}import{signal as Xa}from"../lib/preact.js";function Cs(){let[e,t]=location.hash.slice(1).split("?",2);return{page:e||"query",parameters:new URLSearchParams(t)}}
var fe=Xa(Cs());addEventListener("hashchange",()=>fe.value=Cs());function q(e,t={}){location.hash=Ps(e,t)}function Jt(e,t={}){history.replaceState(null,"",`#${Ps(
e,t)}`)}function Ps(e,t){let n=new URLSearchParams(t).toString();return n?`${e}?${n}`:e}function Es(){let e=fe.value.parameters.get("node"),t=fe.value.parameters.get("type"),[n,r]=Os(),[s,o]=Os("");ei(()=>{e&&Te.value?xt(e).then(r,i=>o(i.message)):
r(t===null?void 0:xs(t))},[e,t,Te.value]);let a=i=>{o(`Saved ${i}.`),i===e?xt(i).then(r):q("data",{node:i})};return F("main",{class:"data"},F("section",{class:"\
panel","aria-label":"Edit"},F("div",{class:"head"},F("h1",{class:"cut"},n?e?ae({...n.values,uid:e}):"New node":"Edit a node"),F(at,{label:"Find a node",choose:i=>(o(
""),q("data",{node:i.uid}))}),F("span",{class:"fill"}),e&&F("a",{href:`#explore?node=${e}`},"Explore"),F("select",{"aria-label":"New node",value:"",onChange:i=>q(
"data",{type:i.currentTarget.value==="-"?"":i.currentTarget.value})},F("option",{value:""},"New node\u2026"),T.value.types.map(i=>F("option",null,i.name)),F("op\
tion",{value:"-"},"without a type"))),s&&F("p",{class:"notice",role:"status"},s),n?F(Ns,{initial:n,saved:a,deleted:()=>(o(`Deleted ${e}.`),q("data"))}):F("div",
{class:"empty"},F("h2",null,"Change values and edges"),F("p",{class:"dim"},"Find a node by its name or uid, or add a new one. Nothing is saved until you say so."))),
F("section",{class:"panel","aria-label":"Import"},F("div",{class:"head"},F("h2",null,"Import")),F(is,null)))}import{h as L,useEffect as Wn,useState as zs}from"../lib/preact.js";import{signal as $t}from"../lib/preact.js";import{signal as ti}from"../lib/preact.js";var Y=ti(void 0);var it=class{graph=$t(ht);selected=$t([]);details=$t(void 0);crumbs=$t([]);notice=$t("");connection="";walks=[];roots=[];offsets=new Map;constructor(t=ht){this.
graph.value=t}async complete(){let t=[...this.graph.value.nodes.values()].filter(n=>!n.type||n.label===n.uid).map(n=>n.uid);t.length>0&&t.length<=5e3&&this.add(
await Wt(t),[])}add(t,n){this.graph.value=Mn(this.graph.value,t,n)}async show(t){this.graph.value.nodes.has(t)||(this.roots.push(t),this.add(await Wt([t]),[])),
await this.select(t)}async select(t){this.notice.value="";let n=this.selected.value.filter(o=>o!==t&&this.graph.value.nodes.has(o)).slice(-1);this.selected.value=
t?[...n,t]:[];let r=t&&this.graph.value.nodes.get(t);if(!r){this.details.value=void 0;return}this.crumbs.value=[...this.crumbs.value.filter(o=>o.uid!==t),r].slice(
-8);let s=await In(t);this.selected.value.at(-1)===t&&(this.details.value=s),Y.value={kind:"selected",subject:r.label}}async expand(t,n){let r=this.details.value?.
node.uid===t?this.details.value:await In(t),s=n?[n]:r.edges.map(([l])=>l),o=n?this.offsets.get(`${t} ${n}`)??0:0,{nodes:a,edges:i}=await vs(t,s,o);for(let l of s)
this.walks.some(c=>c.uid===t&&c.edge===l)||this.walks.push({uid:t,edge:l}),this.offsets.set(`${t} ${l}`,o+jn);this.add(a,i),this.connection="",Y.value={kind:"ex\
panded",subject:this.graph.value.nodes.get(t)?.label??t}}shown=(t,n)=>this.offsets.get(`${t} ${n}`)??0;hide(t){this.graph.value=ms(this.graph.value,t),this.select()}async connect(){
let[t,n]=this.selected.value,{nodes:r,edges:s,text:o}=await ys(t,n);this.add(r,s);let a=c=>this.graph.value.nodes.get(c)?.label??c;this.selected.value=[t,n],Y.value=
{kind:"connected",subject:`${a(t)}, ${a(n)}`};let i=r.filter(c=>c.uid!==t&&c.uid!==n);this.connection=`# How are ${a(t)} and ${a(n)} connected?
${o}
`;let l=`${a(t)} and ${a(n)}`;this.notice.value=s.length===0?`No path connects ${l}.`:i.length===0?`${l} are neighbours: ${s.map(c=>c.name).join(", ")}.`:`${l} \
are connected through ${ni(i)}.`}clear(){[this.walks,this.roots]=[[],[]],this.offsets.clear(),this.connection="",[this.graph.value,this.crumbs.value]=[ht,[]],this.
select()}queryText(){if(this.connection)return this.connection;let t=(r,s,o)=>{let a="  ".repeat(s),i=[`${a}${Ce()}`];for(let{edge:l}of this.walks.filter(c=>c.uid===
r)){let c=this.neighbours(r,l).find(u=>!o.includes(u)&&this.walks.some(d=>d.uid===u));i.push(`${a}${E(l)} {
${t(c??"",s+1,[...o,r])}
${a}}`)}return i.join(`
`)},n=this.roots.length>0?this.roots:this.selected.value;return`# Explored from ${n.map(r=>this.graph.value.nodes.get(r)?.label??r).join(", ")}
{
${n.map((r,s)=>`  node${s||""}(func: uid(${r})) {
${t(r,2,[])}
  }`).join(`
`)}
}
`}neighbours(t,n){let r=n.startsWith("~"),s=n.replace(/^~/,"");return[...this.graph.value.edges.values()].flatMap(o=>{let[a,i]=r?[o.to,o.from]:[o.from,o.to];return o.
name===s&&a===t?[i]:[]})}};function ni(e){let t=new Map;for(let n of e)t.set(me(n),[...t.get(me(n))??[],n.label]);return[...t].sort((n,r)=>n[1].length-r[1].length).
map(([n,r])=>`${n}: ${r.sort().slice(0,5).join(", ")}${r.length>5?` and ${r.length-5} more`:""}`).join("; ")}import{signal as ri,useEffect as si,useRef as oi}from"../lib/preact.js";function Bt(){let e=oi(null);return si(()=>e.current?.focus(),[]),e}var Z=ri(void 0);import{h as ge,useEffect as Qt,useLayoutEffect as ii,useMemo as qs,useRef as Vt,useState as li}from"../lib/preact.js";var Ls="dragg.colours";var Je=new Map(JSON.parse(localStorage.getItem(Ls)??"[]"));function Rs(e){let t=Array.from({length:8},(n,r)=>e.filter(s=>s===r).length);return t.indexOf(Math.min(
...t))}function Ms(e,t,n){let r=Je.size;for(let o of e)t.has(o)&&!Je.has(o)&&Je.set(o,Rs([...Je.values()]));Je.size>r&&localStorage.setItem(Ls,JSON.stringify([...Je].
slice(-1e3)));let s=new Map(e.filter(o=>t.has(o)).map(o=>[o,Je.get(o)]));for(let o of e.filter(a=>!t.has(a))){let[a,i]=[[...s.values()],n.get(o)];s.set(o,i!==void 0&&
!a.includes(i)?i:Rs([...a,...n.values()]))}return s}function js(e,t){let n=new Map,r=o=>{let{left:a,top:i}=e.getBoundingClientRect();return{x:o.clientX-a,y:o.clientY-i}};e.addEventListener("pointerdown",o=>{e.setPointerCapture(
o.pointerId),n.set(o.pointerId,r(o)),t({kind:"move",...r(o)}),t(n.size===1?{kind:"down",...r(o)}:{kind:"release"})}),e.addEventListener("pointermove",o=>{let a=[
...n.values()];n.has(o.pointerId)&&n.set(o.pointerId,r(o));let[i,l]=n.values();if(!i||!l){t({kind:"move",...r(o)});return}let c=Math.hypot(i.x-l.x,i.y-l.y),u=Math.
hypot(a[0].x-a[1].x,a[0].y-a[1].y);t({kind:"wheel",x:(i.x+l.x)/2,y:(i.y+l.y)/2,factor:c/Math.max(u,1)})});let s=o=>{n.delete(o.pointerId)&&n.size===0&&t({kind:"\
up",...r(o)})};e.addEventListener("pointerup",s),e.addEventListener("pointercancel",s),e.addEventListener("wheel",o=>{o.preventDefault(),t({kind:"wheel",...r(o),
factor:Math.exp(-o.deltaY/(o.ctrlKey?100:400))})})}var ci={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function lt({graph:e,selected:t,select:n,expand:r,hide:s,panel:o}){let a=Vt(null),i=Vt(
void 0),l=Vt({select:n});l.current={select:n};let[c,u]=li(new Set),d=qs(()=>zt(e),[e]),p=Vt(new Map);p.current=qs(()=>{let f=new Set([...e.nodes.values()].map(w=>w.
type));return Ms(d.map(([w])=>w),f,p.current)},[e]),ii(()=>{Z.value==="graph"&&(Z.value=void 0,a.current.querySelector(".twin").focus())},[Z.value]);let v=(f,w=[])=>i.
current?.postMessage(f,w);Qt(()=>{let f=document.createElement("canvas");f.setAttribute("aria-hidden","true"),a.current.prepend(f);let w=new Worker("/ui/dist/wo\
rker.js",{type:"module"});i.current=w;let S=f.transferControlToOffscreen();v({kind:"canvas",canvas:S,font:new URL("/ui/lib/inter.woff2",location.href).href},[S]),
w.onmessage=({data:h})=>{h.kind==="picked"?l.current.select(h.id,h.again):h.kind==="pointing"?f.style.cursor=h.id?"pointer":"":a.current?.dispatchEvent(new CustomEvent(
"report",{detail:h}))},js(f,v);let Se=new ResizeObserver(()=>{let{clientWidth:h,clientHeight:H}=a.current;h===0||H===0||(v({kind:"panels",...Is(a.current,h)}),v(
{kind:"size",width:h,height:H,ratio:devicePixelRatio}))});Se.observe(a.current);let fn=()=>v({kind:"report"});return a.current.addEventListener("askreport",fn),
()=>{Se.disconnect(),w.terminate(),f.remove()}},[]),Qt(()=>{let f=Array.from({length:8},(w,S)=>de(`n${S+1}`));v({kind:"colours",colours:{panel:de("panel"),ink:de(
"ink"),dim:de("dim"),edge:de("edge"),go:de("go"),groups:f}})},[et.value]),Qt(()=>{let f=[...e.nodes.values()].filter(S=>!c.has(me(S))),w=new Set(f.map(S=>S.uid));
v({kind:"graph",nodes:f.map(S=>({id:S.uid,label:S.label,group:p.current.get(me(S))})),edges:[...e.edges.values()].filter(S=>w.has(S.from)&&w.has(S.to))})},[e,c]),
Qt(()=>{v({kind:"select",ids:t}),v({kind:"panels",...Is(a.current,a.current.clientWidth)})},[t.join()]);let R=t.at(-1),g=f=>{if(f.target!==f.currentTarget||f.ctrlKey||
f.metaKey||f.altKey)return;let w=ci[f.key],S=f.key.toLowerCase();if(w)v({kind:"walk",x:w[0],y:w[1]});else if((S==="enter"||S==="e")&&R)r(R);else if(S==="h"&&R)s?.(
R);else if(S==="escape")n(void 0,!1);else if(S==="+"||S==="-")v({kind:"zoom",factor:S==="+"?1.3:1/1.3});else if(S==="f")v({kind:"fit"});else return;f.preventDefault()},
P=f=>{let w=new Set(c);w.delete(f)||w.add(f),u(w)};return ge("div",{class:"graph",ref:a},ge("div",{class:"twin",role:"listbox",tabIndex:0,"aria-label":`Graph of\
 ${e.nodes.size} nodes and ${e.edges.size} edges. Arrows follow edges, ${s?"E expands, H hides":"E edits"}.`,"aria-activedescendant":R&&`node-${R}`,onKeyDown:g},
[...e.nodes.values()].filter((f,w)=>w<100||f.uid===R).map(f=>ge("span",{role:"option",id:`node-${f.uid}`,key:f.uid,"aria-selected":f.uid===R},f.label,", ",me(f)))),
ge("div",{class:"legend"},d.slice(0,10).map(([f,w])=>ge("button",{"aria-pressed":!c.has(f),onClick:()=>P(f)},ge("i",{class:"dot",style:{background:`var(--n${p.current.
get(f)+1})`}}),f," ",ge("span",null,w.toLocaleString("en"))))),ge("div",{class:"zoom"},ge("button",{"aria-label":"Zoom out",onClick:()=>v({kind:"zoom",factor:1/
1.3})},"\u2212"),ge("button",{onClick:()=>v({kind:"fit"})},"Fit"),ge("button",{"aria-label":"Zoom in",onClick:()=>v({kind:"zoom",factor:1.3})},"+")),o)}function Is(e,t){
let{left:n,top:r}=e.getBoundingClientRect(),s=[...e.querySelectorAll(".legend, .zoom, .node")].map(o=>{let a=o.getBoundingClientRect();return{left:a.left-n-8,right:a.
right-n+8,top:a.top-r-8,bottom:a.bottom-r+8}});return{boxes:s,reserved:t<600?s:[...s,{left:t-286,right:t,top:0,bottom:290}]}}import{h as I}from"../lib/preact.js";function Ht({exploration:e}){let t=e.selected.value.at(-1),n=t?e.graph.value.nodes.get(t):void 0;if(!n)return null;let r=e.details.value?.node.uid===t?e.details.
value:void 0,s=e.selected.value.length>1?e.graph.value.nodes.get(e.selected.value[0]):void 0,o=a=>{a.catch(i=>e.notice.value=i.message)};return I("aside",{class:"\
node","aria-label":"Selected node"},I("header",null,I("h2",{class:"cut",title:n.label},n.label),I("button",{"aria-label":"Close",onClick:()=>o(e.select())},"\xD7")),
I("p",{class:"dim"},r?.types.join(", ")||me(n)," ",I("code",null,n.uid)),I("dl",null,r?.values.filter(([,a])=>_(a)!==n.label).map(([a,i])=>I("div",null,I("dt",null,
a),I("dd",{title:_(i)},Array.isArray(i)?i.map(_).join(", "):_(i))))),I("ul",null,r?.edges.map(([a,i])=>{let l=e.shown(n.uid,a);return I("li",null,I("button",{class:"\
mono",disabled:l>=i,onClick:()=>o(e.expand(n.uid,a))},a),I("span",null,l>0&&l<i?`${l} of ${i}`:i.toLocaleString("en")))})),s&&I("button",{class:"framed",onClick:()=>o(
e.connect())},"How is it connected to ",s.label,"?"),I("footer",null,I("button",{onClick:()=>o(e.expand(n.uid))},"Expand ",I("kbd",null,"E")),I("button",{onClick:()=>e.
hide(n.uid)},"Hide ",I("kbd",null,"H")),I("button",{onClick:()=>q("data",{node:n.uid})},"Edit")))}import{computed as Ds,signal as _n}from"../lib/preact.js";var Kt="dragg.queries",As=JSON.parse(localStorage.getItem(Kt)??"[]"),z=_n(As.length>0?As:[{id:1,text:"",values:{}}]),Ee=_n(Number(sessionStorage.getItem(Kt))||z.
value[0].id),Q=Ds(()=>z.value.find(e=>e.id===Ee.value)??z.value[0]),be=_n({}),te=Ds(()=>be.value[Q.value.id]??{text:""});z.subscribe(e=>localStorage.setItem(Kt,
JSON.stringify(e)));Ee.subscribe(e=>sessionStorage.setItem(Kt,String(e)));function Ut(e){let{id:t}=Q.value;z.value=z.value.map(n=>n.id===t?{...n,...e}:n)}function ne(e,t={}){
let n=z.value.find(s=>s.text===e)??(e?z.value.find(s=>s.text.trim()===""):void 0);if(n){Ee.value=n.id,Ut({text:e,values:t});return}let r=1+Math.max(...z.value.map(
s=>s.id));z.value=[...z.value,{id:r,text:e,values:t}],Ee.value=r}function Fs(e){be.value[e]?.abort?.abort();let t=z.value.filter(r=>r.id!==e),n=z.value.findIndex(
r=>r.id===e);z.value=t.length>0?t:[{id:e+1,text:"",values:{}}],Ee.value===e&&(Ee.value=(z.value[n]??z.value.at(-1)).id)}var Gn=e=>xe(e.text);async function $e(e=!1){
let{id:t,text:n}=Q.value;if(n.trim()==="")return;let r=di(Q.value),s=new AbortController,o=be.value[t];o?.abort?.abort();let a=i=>{be.value[t]?.abort===s&&(be.value=
{...be.value,[t]:{...be.value[t],abort:void 0,started:void 0,...i}})};o?.pending&&kn(o.pending,!1).catch(()=>{}),be.value={...be.value,[t]:{text:n,result:o?.result,
plan:o?.plan,started:Date.now(),abort:s}};try{if(gt(n))a({pending:await Or(n,s.signal)});else if(e)a({plan:(await U(n,{values:r,explain:e,signal:s.signal})).plan});else{
let i=await U(n,{values:r,signal:s.signal});a({result:i,plan:i.plan}),Nn({text:n,values:r,milliseconds:i.milliseconds})}}catch(i){if(s.signal.aborted){a({});return}
a({error:i}),Nn({text:n,values:r,error:i.message})}}async function zn(e){let{id:t}=Q.value,{pending:n,...r}=te.value;if(!n)return;let s=o=>be.value={...be.value,
[t]:{...r,...o}};try{await kn(n,e);let o=Object.values(n.uids);s({message:e?o.length>0?`Saved. New nodes: ${o.slice(0,5).join(", ")}${o.length>5?" \u2026":""}`:
"Saved.":"Nothing was changed."}),e&&await ce()}catch(o){s({error:o})}}var _s=()=>te.value.abort?.abort();function di(e){return Object.fromEntries(Et(e.text).flatMap(
({name:t})=>e.values[t]?[[t,e.values[t]]]:[]))}function Gs(e){let t=Object.keys(e.values).length>0?`&values=${encodeURIComponent(JSON.stringify(e.values))}`:"";
return`${location.origin}/#query?text=${encodeURIComponent(e.text)}${t}`}var B=new it,ct=e=>{B.notice.value=e.message};function Ws(e){Z.value="graph",B.show(e).catch(ct)}function Js(){let e=B.graph.value,t=fe.value.parameters.get("no\
de")??"";Wn(()=>{t.split(",").filter(o=>/^0x[0-9a-f]+$/.test(o)&&!B.graph.value.nodes.has(o)).reduce((o,a)=>o.then(()=>B.show(a)),Promise.resolve()).catch(ct)},
[t]);let n=B.crumbs.value;Wn(()=>Jt("explore",n.length>0?{node:n.map(s=>s.uid).join(",")}:{}),[n]);let r=()=>{ne(B.queryText()),q("query")};return L("main",{class:"\
explore"},L("section",{class:"panel","aria-label":"Explore"},L("div",{class:"head"},L("h1",{class:"hidden"},"Explore"),L(at,{label:"Find a node",choose:s=>Ws(s.
uid)}),L("ol",{class:"crumbs","aria-label":"Path"},n.map(s=>L("li",null,L("button",{class:"cut",onClick:()=>{B.select(s.uid).catch(ct)}},s.label)))),L("span",{class:"\
fill"}),e.nodes.size>0&&L("button",{onClick:()=>B.clear()},"Clear"),e.nodes.size>0&&L("button",{class:"framed",onClick:r},"Show as query")),B.notice.value&&L("p",
{class:"notice",role:"status"},B.notice.value),e.nodes.size===0?L(ui,null):L(lt,{graph:e,selected:B.selected.value,expand:s=>{B.expand(s).catch(ct)},select:(s,o)=>{
(o?B.expand(s):B.select(s)).catch(ct)},hide:s=>B.hide(s),panel:L(Ht,{exploration:B})})))}function ui(){let[e,t]=zs([]),[n,r]=zs(),s=a=>{ws(a).then(i=>r({type:a,
nodes:i}),ct)};Wn(()=>{hs().then(a=>{t(a),a[0]&&s(a[0][0])},()=>{})},[T.value]);let o=e.reduce((a,[,i])=>a+i,0);return L("div",{class:"empty"},L("h2",null,"Begi\
n with a node"),L("p",{class:"dim"},o>0?"Search for a name, or choose one of these. A click on a node shows its neighbours.":"The database has no nodes with a t\
ype. Search for a name or a uid."),T.value.predicates.length===0&&L("a",{class:"button",href:"#tour"},"Take the tour, with an example"),L("div",{class:"row wrap"},
e.map(([a,i])=>L("button",{class:"framed","aria-pressed":n?.type===a,onClick:()=>s(a)},a," ",L("span",{class:"dim"},i.toLocaleString("en"))))),n&&L("ul",{class:"\
choices","aria-label":n.type},n.nodes.map(a=>L("li",null,L("button",{onClick:()=>Ws(a.uid)},a.label)))))}import{h as y,signal as St,useEffect as ro,useMemo as eo,useState as Yn}from"../lib/preact.js";var pi=/"""[^]*?"""|"(?:[^"\\\n]|\\.)*"?|#[^\n]*|\.\.\.|[$@]?[\p{L}_][\p{L}\p{N}_]*|[^\s,]/gu,Yt=e=>e.replace(/[[\]!]/g,"");function Bs(e,{types:t,roots:n}){let r=[],
s=n.query,o,a="";for(let[i]of e.matchAll(pi)){let l=r.at(-1),c=l?.last&&t.get(Yt(l.last.type));i.startsWith("#")||(i==="{"?(l?.inputs?r.push({inputs:c?.fields??
[]}):r.push({type:o?t.get(o):l?c:t.get(s??"")}),o=void 0):i==="("?r.push({inputs:l?.last&&"args"in l.last?l.last.args:[]}):i==="}"||i===")"?r.pop():a==="on"?o=i:
!l&&i in n?s=n[i]:l&&(l.last=(l.type?.fields??l.inputs)?.find(u=>u.name===i)??l.last),a=i)}return{frames:r,previous:a}}function Qs(e,t,n){let r=e.slice(0,t),s=/[$@]?[\p{L}\p{N}_]*$/u.
exec(r)[0],o=t-s.length,{frames:a,previous:i}=Bs(r.slice(0,o),n);if(/#[^\n]*$/.test(r)||/^"[^"]*$/.test(i))return;let l=s.toLowerCase(),c=mi(a.at(-1),i,s,e,n).filter(
u=>u.label.toLowerCase().includes(l));return c.sort((u,d)=>Number(d.label.toLowerCase().startsWith(l))-Number(u.label.toLowerCase().startsWith(l))),{from:o,suggestions:c.
slice(0,50)}}function mi(e,t,n,r,s){let o=i=>({label:i});if(n.startsWith("$"))return[...new Set(r.match(/\$\w+/g))].filter(i=>i!==n).map(o);if(n.startsWith("@"))
return["@include","@skip","@cascade"].map(o);if(t==="on")return[...s.types.values()].filter(i=>/OBJECT|INTERFACE/.test(i.kind)&&!i.kind.startsWith("INPUT")).map(
i=>o(i.name));if(!e)return[...Object.keys(s.roots).filter(i=>s.roots[i]),"fragment"].map(o);if(e.inputs&&t===":"){let i=Yt(e.last?.type??"");return(i==="Boolean"?
["true","false"]:s.types.get(i)?.values??[]).map(o)}let a=i=>({label:i.name,detail:i.type,info:i.description});return e.inputs?e.inputs.map(i=>({...a(i),apply:`${i.
name}: `})):[...(e.type?.fields??[]).map(a),{label:"__typename",detail:"String!"}]}function Vs(e,t,n){let r=t-/[\p{L}\p{N}_]*$/u.exec(e.slice(0,t))[0].length,s=/^[\p{L}\p{N}_]*/u.
exec(e.slice(r))[0],o=Bs(e.slice(0,r),n).frames.at(-1),a=(o?.type?.fields??o?.inputs)?.find(i=>i.name===s);if(a)return{from:r,to:r+s.length,text:[`${a.name}: ${a.
type}`,a.description].filter(Boolean).join(`
`)}}import{effect as fi,h as Hs,useEffect as Jn,useLayoutEffect as Ks,useRef as Bn}from"../lib/preact.js";function Zt(e){let t=Bn(null),n=Bn(void 0),r=Bn(e);r.current=e;let{text:s,marks:o,counts:a}=e;return Jn(()=>{let i=!0,l=()=>{};return import("./editor.js").
then(({createEditor:c})=>{if(!i||!t.current)return;let u=t.current.querySelector("textarea"),d=document.activeElement===u;n.current=c(t.current,{...r.current,text:s.
value,onChange:p=>r.current.onChange(p),onRun:()=>r.current.onRun(),suggest:(p,v)=>r.current.suggest(p,v),explain:(p,v)=>r.current.explain(p,v)}),n.current.setMarks(
r.current.marks),d&&n.current.select(u.selectionStart,u.selectionEnd),l=fi(()=>n.current.setText(s.value)),r.current.onReady?.(n.current)}),()=>{i=!1,l()}},[]),
Ks(()=>{let i=l=>{l.key!=="Enter"||!(l.ctrlKey||l.metaKey)||l.defaultPrevented||document.querySelector("dialog[open]")||(l.preventDefault(),r.current.onRun())};
return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[]),Ks(()=>{Z.value==="editor"&&(Z.value=void 0,(n.current??t.current.querySelector("\
textarea")).focus())},[Z.value]),Jn(()=>n.current?.setMarks(o),[o]),Jn(()=>n.current?.setCounts(a),[a]),Hs("div",{class:"editor",ref:t},Hs("textarea",{"aria-lab\
el":e.label,value:s.value,onInput:i=>e.onChange(i.currentTarget.value)}))}import{h as he,useMemo as Ys,useState as gi}from"../lib/preact.js";function Xt(e){return Array.isArray(e)?e.map(Xt):typeof e!="object"||e===null?e:Object.fromEntries(Object.entries(e).flatMap(([t,n])=>t==="uid"?[]:[[t,Xt(n)]]))}
function Us(e,t){let n=[],r=(s,o,a,i,l)=>{let c={path:a,depth:i,key:o,foldable:!1,folded:!1};if(typeof s!="object"||s===null){n.push({...c,text:JSON.stringify(s)+
l,kind:typeof s=="string"?"string":"number"});return}let u=Array.isArray(s),d=u?s.map(g=>["",g]):Object.entries(s),[p,v]=u?"[]":"{}",R=t.has(a);if(d.length===0||
R){n.push({...c,text:`${p}${R?` ${d.length} `:""}${v}${l}`,kind:"mark",foldable:R,folded:R});return}n.push({...c,text:p,kind:"mark",foldable:!0}),d.forEach(([g,
P],f)=>r(P,g,`${a}/${u?f:g}`,i+1,f<d.length-1?",":"")),n.push({...c,path:`${a}/`,key:"",text:v+l,kind:"mark"})};return r(e,"","",0,""),n}function en({data:e,withUids:t}){let[n,r]=gi(new Set),s=Ys(()=>t?e:Xt(e),[e,t]),o=Ys(()=>Us(s,n),[s,n]),a=i=>{let l=new Set(n);l.delete(i)||l.add(i),r(l)};return he(
"div",{class:"view"},he("div",{class:"tools"},he("span",{class:"dim"},o.length.toLocaleString("en")," lines"),he("span",{class:"fill"}),he("button",{onClick:()=>navigator.
clipboard.writeText(JSON.stringify(s,null,2))},"Copy")),he(rt,{label:"JSON",role:"group",count:o.length,height:20,render:i=>{let l=o[i];return he("div",{class:"\
json",key:i,style:{paddingLeft:`${24+l.depth*16}px`}},l.foldable&&he("button",{"aria-expanded":!l.folded,"aria-label":`${l.folded?"Unfold":"Fold"} ${l.key||"val\
ue"}`,onClick:()=>a(l.path)},l.folded?"\u25B8":"\u25BE"),l.key&&he("span",{class:"key"},'"',l.key,'": '),he("span",{class:l.kind},l.text))}}))}import{signal as bi}from"../lib/preact.js";var ve=bi(void 0),vi=`{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    name kind description enumValues { name } possibleTypes { name }
    fields { name description type { ...T } args { name description type { ...T } } }
    inputFields { name description type { ...T } }
  }
} }
fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }`;async function Vn(){if(await Kn()===""){ve.value=null;return}
let{data:e}=await Hn(vi),{__schema:t}=e;ve.value={types:new Map(t.types.map(n=>[n.name,yi(n)])),roots:{query:t.queryType.name,mutation:t.mutationType?.name,subscription:t.
subscriptionType?.name}}}function yi(e){let t=n=>({name:n.name,description:n.description,type:Qn(n.type)});return{name:e.name,kind:e.kind,description:e.description,
fields:[...e.fields??[],...e.inputFields??[]].map(n=>({...t(n),args:(n.args??[]).map(t)})),values:(e.enumValues??[]).map(n=>n.name),possible:(e.possibleTypes??[]).
map(n=>n.name)}}function Qn(e){return e.kind==="NON_NULL"?`${Qn(e.ofType)}!`:e.kind==="LIST"?`[${Qn(e.ofType)}]`:e.name}async function Hn(e,t={}){let n=performance.
now(),r=JSON.stringify({query:e,variables:t}),s=await N("/graphql",{body:r,type:"application/json",keepData:!0});return{data:s.data,errors:s.errors??[],milliseconds:performance.
now()-n}}async function Kn(){let e=JSON.stringify({query:"{ getGQLSchema { schema } }"}),{data:t}=await N("/admin",{body:e,type:"application/json"});return t.getGQLSchema?.
schema??""}var Zs=async()=>(await N("/admin/schema/proposal")).data.schema;async function Xs(e){if(e.trim()==="")throw new J("The schema is empty.");await N("/a\
dmin/schema",{body:e}),await Vn()}var so="dragg.graphql",oo=JSON.parse(localStorage.getItem(so)??"{}"),Be=St(oo.text??""),tn=St(oo.variables??""),hi=["Result","Types","Schema"],nn=St("Result"),Un=St(
"Query"),Qe=St({}),to=()=>localStorage.setItem(so,JSON.stringify({text:Be.value,variables:tn.value}));async function no(){nn.value="Result";try{Qe.value={answer:await Hn(
Be.value,JSON.parse(tn.value.trim()||"{}"))}}catch(e){Qe.value={error:e,text:Be.value}}}function wi(){let{error:e,text:t=""}=Qe.value;if(!(e instanceof J)||e.line===
0||t!==Be.value)return[];let n=t.split(`
`).slice(0,e.line-1).join(`
`).length+Math.min(e.line-1,1)+e.column-1,r=/^[\p{L}\p{N}_]+/u.exec(t.slice(n))?.[0]??" ";return[{from:n,to:n+r.length,severity:"error",message:e.message}]}function ao(){
let[e,t]=Yn("");ro(()=>{Vn().catch(a=>t(a.message))},[]);let n=ve.value===null?"Schema":nn.value,r=eo(()=>new Map,[]),s=eo(wi,[Qe.value,Be.value]),o=a=>(i,l)=>ve.
value?a(i,l,ve.value):void 0;return y("main",{class:"query"},y("h1",{class:"hidden"},"GraphQL"),y("section",{class:"panel","aria-label":"Operation"},y(Zt,{text:Be,
label:"GraphQL",marks:s,counts:r,onChange:a=>(Be.value=a,to()),onRun:()=>{no()},suggest:o(Qs),explain:o(Vs)}),y("div",{class:"parameters"},y("textarea",{class:"\
mono","aria-label":"Variables",placeholder:'Variables, such as {"name": "Aurora"}',rows:3,value:tn.value,spellcheck:!1,onInput:a=>(tn.value=a.currentTarget.value,
to())})),y("div",{class:"bar"},y("button",{class:"run",disabled:!ve.value,onClick:()=>{no()}},"Run ",y("kbd",null,"Ctrl \u21B5")))),y("section",{class:"panel","\
aria-label":"Result"},y("div",{class:"head wrap"},y("div",{class:"views",role:"tablist","aria-label":"View"},hi.map(a=>y("button",{role:"tab","aria-selected":n===
a,disabled:!ve.value&&a!=="Schema",onClick:()=>nn.value=a},a))),y("span",{class:"fill"}),n==="Result"&&Qe.value.answer&&y("p",{class:"summary",role:"status"},"i\
n ",y("b",null,Qe.value.answer.milliseconds.toFixed(1)," ms"))),e&&y("p",{class:"notice error",role:"alert"},e),y("div",{class:"result"},n==="Result"&&y(xi,null),
n==="Types"&&ve.value&&y(ki,{api:ve.value}),n==="Schema"&&y($i,null))))}function xi(){let{answer:e,error:t}=Qe.value,n=t?[t.message]:(e?.errors??[]).map(r=>r.message);
return!e&&!t?y("div",{class:"empty"},y("h2",null,"Ask the GraphQL API"),y("p",{class:"dim"},"Write an operation. Ctrl Space suggests what can follow, and Types \
describes everything.")):y("div",{class:"view"},n.map(r=>y("p",{class:"notice error",role:"alert"},r)),e&&y(en,{data:e.data,withUids:!0}))}function ki({api:e}){
let t=e.types.get(Un.value)??e.types.get(e.roots.query),n=[...e.types.keys()].filter(s=>!s.startsWith("__")).sort(),r=s=>y("button",{class:"mono",onClick:()=>Un.
value=Yt(s)},s);return y("div",{class:"view"},y("div",{class:"tools"},y("label",{class:"row"},"Type",y("select",{value:t.name,onChange:s=>Un.value=s.currentTarget.
value},n.map(s=>y("option",null,s)))),y("span",{class:"dim"},t.description)),y("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Type ${t.name}`},y("t\
able",{class:"list"},y("tbody",null,t.fields.map(s=>y("tr",null,y("td",null,y("code",null,s.name),s.args.map(o=>y("div",{class:"small"},o.name,": ",r(o.type)))),
y("td",null,r(s.type)),y("td",{class:"dim"},s.description))),[...t.values,...t.fields.length===0?t.possible:[]].map(s=>y("tr",null,y("td",null,e.types.has(s)?r(
s):y("code",null,s))))))))}function $i(){let[e,t]=Yn(""),[n,r]=Yn({message:""});ro(()=>{Kn().then(a=>t(i=>i||a),a=>r({message:a.message,failed:!0}))},[]);let s=()=>{
Zs().then(a=>(t(a),r({message:"This is a proposal. Nothing changes until you apply it."})),a=>r({message:a.message,failed:!0}))},o=()=>{nn.value="Schema",Xs(e).
then(()=>r({message:"The API has this schema now."}),a=>r({message:a.message,failed:!0}))};return y("div",{class:"view form"},y("p",{class:"dim"},ve.value===null&&
"The database has no GraphQL schema yet. ","The API is generated from these types. Existing data stays as it is."),y("textarea",{class:"mono fill","aria-label":"\
GraphQL schema",placeholder:"Write the types here, or get a proposal for the existing data.",value:e,spellcheck:!1,onInput:a=>t(a.currentTarget.value)}),y("div",
{class:"row"},y("button",{class:"run",disabled:e.trim()==="",onClick:o},"Apply"),e.trim()===""&&y("button",{class:"framed",onClick:s},"Propose from the data"),y(
"p",{class:n.failed?"bad":"dim",role:"status"},n.message)))}import{h as X,useState as Si}from"../lib/preact.js";function io(){let e=Bt(),[t,n]=Si("");return X("main",null,X("form",{class:"panel login",onSubmit:s=>{s.preventDefault();let o=new FormData(s.currentTarget),a=i=>String(
o.get(i)??"");wr(a("user"),a("password"),Number(a("namespace"))).catch(i=>n(i.message))}},X("h1",null,"Log in"),X("label",null,"User ",X("input",{name:"user",autocomplete:"\
username",required:!0,ref:e})),X("label",null,"Password ",X("input",{name:"password",type:"password",autocomplete:"current-password",required:!0})),X("details",
null,X("summary",null,"Namespace"),X("label",null,"Number ",X("input",{name:"namespace",inputMode:"numeric",value:"0"}))),t&&X("p",{class:"bad",role:"alert"},t),
X("button",{class:"run"},"Log in"),X("p",{class:"small dim"},"Your queries stay in this browser. The login ends with this tab.")))}import{h as cn}from"../lib/preact.js";import{computed as Wi,h as W,useMemo as tr,useState as Ji}from"../lib/preact.js";var rn=(e,t=0)=>e.flatMap(n=>[{step:n,depth:t},...rn(n.steps??[],t+1)]);function lo(e,t){let n=new Map,r=(o,a)=>{let i=a?.flatMap(p=>p[o.name]??[]),l=i&&(i.length>
0||o.filter)?i.length:o.cost?.rows,{line:c=0,column:u=0}=o,d=n.get(c);if(l===void 0||c===0)return s(o,i);!d||u<d.column?n.set(c,{column:u,count:l}):d?.column===
u&&(d.count+=l),s(o,i)},s=(o,a)=>{let i=a?.filter(l=>typeof l=="object"&&l!==null);for(let l of o.steps??[])r(l,i?.length?i:void 0)};for(let o of e)r(o,[t]);return new Map(
[...n].map(([o,{count:a}])=>[o,a]))}var co=e=>rn(e).find(({step:t})=>t.cost?.rows===0)?.step;function uo(e,t){let n=new Map(t.predicates.map(s=>[s.predicate,s])),{tokens:r}=le(e);return r.flatMap((s,o)=>{let a=ft(s.text);if(s.role!=="predicate"||a===""||
a.startsWith("dgraph."))return[];let i={from:s.from,to:s.to,severity:"warning"},l=n.get(a);if(!l){let d=Ti(a,[...n.keys()]);return[{...i,message:`The schema has\
 no predicate ${a}.${d?` Did you mean ${d}?`:""}`}]}let u=s.place==="arguments"&&r[o-1]?.text==="("&&r[o-3]?.text===":"&&r[o-4]?.text==="func"?Ot(r[o-2].text.toLowerCase(),
l.tokenizer??[]):void 0;return u?[{...i,message:`${r[o-2].text} at the root needs an index on ${a}: ${u.slice(0,4).join(", ")}.`}]:[]})}function po(e,t){let{tokens:n}=le(
e),s=n.filter((o,a)=>o.role==="predicate"&&n[a-2]?.role==="function"&&n[a+1]?.text===",").filter(o=>!o.text.includes("@")).map(o=>ft(o.text));return t.predicates.
filter(o=>o.lang&&s.includes(o.predicate)).map(o=>o.predicate)}function Ti(e,t){let n=t.map(r=>[Ni(e.toLowerCase(),r.toLowerCase()),r]).sort((r,s)=>r[0]-s[0])[0];
return n&&n[0]<=2?n[1]:void 0}function Ni(e,t){if(Math.abs(e.length-t.length)>2)return 3;let n=Array.from({length:t.length+1},(r,s)=>s);for(let r=1;r<=e.length;r++){
let s=[r];for(let o=1;o<=t.length;o++)s.push(Math.min(s[o-1]+1,n[o]+1,n[o-1]+ +(e[r-1]!==t[o-1])));n=s}return n[t.length]}import{h as re,useState as mo}from"../lib/preact.js";function fo({current:e,open:t}){let[n,r]=mo(!1),[s,o]=mo(""),a=ie.value,i=a.filter(l=>(!n||l.saved)&&l.text.toLowerCase().includes(s.toLowerCase()));return a.length===
0?null:re("section",{class:"history","aria-label":"History"},re("div",{class:"row"},re("button",{"aria-pressed":!n,onClick:()=>r(!1)},"History"),re("button",{"a\
ria-pressed":n,onClick:()=>r(!0)},"Saved"),re("span",{class:"fill"}),n&&i.length>0&&re("button",{onClick:()=>Ci(i)},"Export"),re("input",{type:"search","aria-la\
bel":"Search the history",placeholder:"Search",value:s,onInput:l=>o(l.currentTarget.value)})),re("ol",null,i.slice(0,100).map(l=>re("li",{class:l.text===e?"on":
""},re("button",{class:"cut",title:l.text,onClick:()=>t(l)},xe(l.text)),re("span",{class:l.error?"bad":"dim"},l.error?/line \d+/.exec(l.error)?.[0]??"failed":l.
milliseconds!==void 0&&`${l.milliseconds.toFixed(1)} ms`),l.saved&&re("button",{"aria-label":`Remove ${xe(l.text)} from the saved queries`,onClick:()=>{jt(l.text,
l.values,!1)}},"\u2605"))),i.length===0&&re("li",{class:"dim"},n?"Save keeps the query of the current tab here.":"Nothing found")))}function Ci(e){let t=e.map(n=>n.
text.trimStart().startsWith("#")?n.text:`# ${xe(n.text)}
${n.text}`).join(`

`);st(e.length===1?`${xe(e[0].text).replace(/\W+/g,"-")}.dql`:"queries.dql",t)}import{computed as xo,h as x,signal as ji,useMemo as qi}from"../lib/preact.js";import{h as M}from"../lib/preact.js";function go({plan:e,goToLine:t}){let n=rn(e),r=Math.max(0,...n.map(({step:o})=>o.cost?.time_ns??0)),s=r>0;return M("div",{class:"plan",tabIndex:0,role:"region",
"aria-label":"Plan"},M("table",null,M("thead",null,M("tr",null,M("th",null,"Step"),M("th",null,"Operation"),s&&M("th",null,"Time"),s&&M("th",{class:"number"},"R\
ows"),s&&M("th",{class:"number"},"Lists read"),s&&M("th",{class:"number"},"Rounds"))),M("tbody",null,n.map(({step:o,depth:a})=>{let{cost:i}=o,l=i?.time_ns===r&&
s;return M("tr",{class:l?"slowest":""},M("td",{style:{paddingLeft:`${12+a*16}px`}},o.line?M("button",{class:"mono",onClick:()=>t(o.line)},o.name):M("code",null,
o.name)),M("td",null,o.operation,o.filter&&M("span",{class:"dim"}," filter ",o.filter),o.after?.length?M("span",{class:"dim"}," after ",o.after.join(", ")):null,
o.notes?.map(c=>M("div",{class:"dim"},c))),i&&M("td",{class:"time"},M("i",{style:{width:`${Math.max(2,60*i.time_ns/r)}px`}}),(i.time_ns/1e6).toFixed(2)," ms",l&&
M("b",null," slowest")),i&&M("td",{class:"number"},i.rows.toLocaleString("en")),i&&M("td",{class:"number"},i.lists.toLocaleString("en")),i&&M("td",{class:"numbe\
r"},i.rounds))}))))}import{h as V,useEffect as bo,useMemo as vo,useState as Pi}from"../lib/preact.js";var Re=1e3,sn=5e3,Zn=2e4;function yo({result:e}){let t=vo(()=>Gt(e.data,ae),[e]),[n,r]=Pi(Re);return bo(()=>r(Re),[e]),t.nodes.size===0?V("div",{class:"empty"},
V("h2",null,"No graph"),V("p",{class:"dim"},"The result contains no nodes. The table and JSON show its values.")):t.nodes.size>Re&&n===Re?V(Oi,{graph:t,draw:r}):
V(Ei,{graph:t,limit:Math.min(n,sn)})}function Oi({graph:e,draw:t}){let n=e.nodes.size<=sn&&e.edges.size<=Zn;return V("div",{class:"empty"},V("h2",null,e.nodes.size.
toLocaleString("en")," nodes and ",e.edges.size.toLocaleString("en")," edges"),V("p",{class:"dim"},zt(e).slice(0,8).map(([r,s])=>`${s.toLocaleString("en")} ${r}`).
join(", ")),V("div",{class:"row"},V("button",{class:"framed",onClick:()=>t(Re+1)},"Draw the ",Re.toLocaleString("en")," with the most edges"),V("button",{class:"\
framed",onClick:()=>t(sn)},n?"Draw all":`Draw ${sn.toLocaleString("en")}`)))}function Ei({graph:e,limit:t}){let n=vo(()=>{let o=e.nodes.size<=t&&e.edges.size<=Zn;
return new it(o?e:fs(e,t===Re+1?Re:t,Zn))},[e,t]);bo(()=>{n.complete().catch(()=>{})},[n]);let r=n.graph.value,s=e.nodes.size-r.nodes.size;return V("div",{class:"\
view"},s>0&&V("p",{class:"notice dim"},"A sample: ",s.toLocaleString("en")," nodes with fewer edges are not drawn."),n.notice.value&&V("p",{class:"notice",role:"\
status"},n.notice.value),V(lt,{graph:r,selected:n.selected.value,select:(o,a)=>{a?n.expand(o):n.select(o)},expand:o=>{n.expand(o)},hide:o=>n.hide(o),panel:V(Ht,
{exploration:n})}))}import{h as K,useMemo as on,useState as Xn}from"../lib/preact.js";function ho({data:e,withUids:t}){let n=on(()=>Rn(e),[e]),[r,s]=Xn(),[o,a]=Xn({column:-1,descending:!1}),[i,l]=Xn(""),c=(r&&n.find(g=>g.join()===r.join()))??ls(e),
u=on(()=>ds(e,c,t,ae),[e,c.join(),t]),d=on(()=>{let g=i?u.rows.filter(P=>P.some(f=>_(f).toLowerCase().includes(i.toLowerCase()))):u.rows;return{columns:u.columns,
rows:o.column<0?g:ps(g,o.column,o.descending)}},[u,o,i]),p=on(()=>({gridTemplateColumns:`${u.columns.map((g,P)=>Ri(g.name,u.rows,P)).join(" ")} 1fr`}),[u]),v=g=>a(
o.column===g?{column:o.descending?-1:g,descending:!0}:{column:g,descending:!1}),R=K("div",{role:"row",class:"header",style:p},d.columns.map((g,P)=>{let f=o.column===
P?o.descending?"descending":"ascending":void 0;return K("div",{role:"columnheader",class:g.isNumber?"number":"","aria-sort":f},K("button",{onClick:()=>v(P)},g.name,
f&&(o.descending?" \u2193":" \u2191")))}));return K("div",{class:"view"},K("div",{class:"tools"},n.length>1&&K("select",{"aria-label":"List",value:c.join(`
`),onChange:g=>s(g.currentTarget.value.split(`
`))},n.map(g=>K("option",{value:g.join(`
`)},g.join(" \u203A ")))),K("input",{type:"search","aria-label":"Filter rows",placeholder:"Filter",value:i,onInput:g=>l(g.currentTarget.value)}),K("span",{class:"\
dim"},d.rows.length.toLocaleString("en")," rows"),K("span",{class:"fill"}),K("button",{onClick:()=>navigator.clipboard.writeText(Ln(d))},"Copy"),K("button",{onClick:()=>st(
`${c.join("-")}.csv`,`\uFEFF${Ln(d)}`,"text/csv")},"CSV")),K(rt,{label:c.join(" \u203A "),count:d.rows.length,height:29,header:R,render:g=>K("div",{role:"row",key:g,
"aria-rowindex":g+1,style:p},d.rows[g].map((P,f)=>K("div",{role:"cell",class:d.columns[f].isNumber?"number":"",title:_(P).length>40?_(P):void 0},_(P))))}))}function Ri(e,t,n){
let r=t.slice(0,200).reduce((s,o)=>Math.max(s,_(o[n]).length),e.length+2);return`${Math.min(360,Math.max(64,24+r*7.2))}px`}import{h as er,useEffect as Li,useState as Mi}from"../lib/preact.js";function wo({started:e,cancel:t}){let[n,r]=Mi(Date.now());Li(()=>{let o=setInterval(()=>r(Date.
now()),200);return()=>clearInterval(o)},[]);let s=(n-e)/1e3;return s<.2?null:er("div",{class:"notice",role:"status"},er("p",{class:"dim"},"Running",s>=2?` for ${Math.
floor(s)} s`:"","\u2026"),t&&s>=2&&er("button",{class:"framed",onClick:t},"Cancel"))}var Ii=["Graph","Table","JSON","Plan"],an=ji(void 0),ko=xo(()=>Gt(te.value.result?.data??{},ae)),Tt=xo(()=>an.value??(ko.value.edges.size>0||!te.value.result?"G\
raph":"Table"));function $o(){let e=te.value,{result:t,error:n,started:r,pending:s,message:o,plan:a}=e,i=Tt.value==="Plan"?a!==void 0:t!==void 0;return x("secti\
on",{class:"panel","aria-label":"Result"},x("div",{class:"head wrap"},x("div",{class:"views",role:"tablist","aria-label":"View"},Ii.map(l=>x("button",{role:"tab",
"aria-selected":Tt.value===l,onClick:()=>an.value=l},l))),x("span",{class:"fill"}),t&&x(Ai,{result:t})),r&&x(wo,{started:r,cancel:_s}),n&&x(Di,{error:n,text:e.text}),
s&&x(Fi,{change:s}),o&&x("p",{class:"notice",role:"status"},o),x("div",{class:`result ${n?"stale":""}`},i?x(_i,{run:e}):!r&&!n&&!s&&!o&&x(zi,null)))}function Ai({
result:e}){let t=ko.value;return x("p",{class:"summary",role:"status"},t.nodes.size>0&&x("span",null,x("b",null,t.nodes.size.toLocaleString("en"))," nodes, ",x(
"b",null,t.edges.size.toLocaleString("en"))," edges"," "),"in ",x("b",null,e.milliseconds.toFixed(1)," ms"))}function Di({error:e,text:t}){let n=e instanceof J?
e.line:0,r=e instanceof J&&e.class==="exhausted",s=()=>{navigator.clipboard.writeText(`${e.message}

${t}

${navigator.userAgent}`)};return x("div",{class:"notice error",role:"alert"},x("p",null,e.message,r&&`
Request less: add (first: 100) to the edge with the most results.`),n>0&&x("button",{onClick:()=>ln(n)},"Go to line ",n),x("button",{onClick:s},"Copy report"))}
function Fi({change:e}){let t=Object.keys(e.uids).length;return x("div",{class:"notice",role:"status"},x("p",null,"This changes ",x("b",null,e.edges.toLocaleString(
"en"))," ",e.edges===1?"value or edge":"values and edges",e.predicates.length>0&&` of ${e.predicates.join(", ")}`,t>0&&`, and adds ${t} ${t===1?"node":"nodes"}`,
". Nothing is saved yet."),x("button",{class:"run",onClick:()=>{zn(!0)}},"Change data"),x("button",{onClick:()=>{zn(!1)}},"Discard"))}function _i({run:e}){let t=qi(
()=>le(e.text).tokens.some(s=>s.text==="uid"&&s.place==="body"&&s.role==="keyword"),[e.text]);if(Tt.value==="Plan")return x(go,{plan:e.plan,goToLine:ln});let{data:n,
plan:r}=e.result;return Tt.value==="JSON"?x(en,{data:n,withUids:t}):Object.values(n).every(s=>s.length===0)?x(Gi,{result:e.result,text:e.text}):Tt.value==="Grap\
h"?x(yo,{result:e.result,key:r}):x(ho,{data:n,withUids:t})}function Gi({result:e,text:t}){let n=co(e.plan),{unknownPredicates:r}=e;return x("div",{class:"empty"},
x("h2",null,"Nothing found"),r.length>0&&x("p",null,"No predicate has the name ",r.join(", "),"."),po(t,T.value).map(s=>x("p",null,x("code",null,s)," searches o\
nly values without a language. Write ",x("code",null,s,"@en")," for English, or ",x("code",null,s,"@.")," ","for any language.")),n&&x("p",{class:"dim"},x("code",
null,n.name)," is the first step without a result: ",n.operation,n.filter&&`, filter ${n.filter}`,"."),n?.line&&x("button",{class:"framed",onClick:()=>ln(n.line)},
"Go to line ",n.line))}function zi(){let e=Lr(T.value);if(!Te.value)return null;let t=n=>{ne(n),$e()};return x("div",{class:"empty"},x("h2",null,e.length>0?"Ask\
 the database":"The database is empty"),x("p",{class:"dim"},e.length>0?"Write a query, or begin with one of these.":"Import a file in Data, write a mutation, or\
 take the tour with an example."),e.map(({title:n,text:r})=>x("button",{class:"framed",onClick:()=>t(r)},n)),(e.length===0||G.value.has("director.film"))&&x("a",
{class:"button",href:"#tour"},"Take the tour, five minutes"))}var Bi=Wi(()=>Q.value.text),So;function ln(e){let t=Q.value.text.split(`
`),n=t.slice(0,e-1).reduce((s,o)=>s+o.length+1,0),r=/^\s*/.exec(t[e-1]??"")[0].length;So?.select(n+r,n+(t[e-1]?.length??0))}function To(){let e=Q.value,{error:t,
text:n,result:r}=te.value,s=gt(e.text),o=n===e.text,a=tr(()=>{let c=Te.value&&!s?uo(e.text,T.value):[];return t instanceof J&&o?[...c,...Ki(t,n)]:c},[t,e.text,T.
value]),i=tr(()=>o&&r&&!t?lo(r.plan,r.data):new Map,[r,o,t]);return W("section",{class:"panel","aria-label":"Query"},W(Zt,{text:Bi,label:"DQL",marks:a,counts:i,
onChange:c=>Ut({text:c}),onRun:()=>{$e()},suggest:(c,u)=>fr(c,u,T.value),explain:(c,u)=>vr(c,u,T.value),onReady:c=>So=c}),W(Qi,null),W("div",{class:"bar"},W("bu\
tton",{class:"run",onClick:()=>{$e()}},s?"Preview":"Run"," ",W("kbd",null,"Ctrl \u21B5")),!s&&W("button",{onClick:()=>{an.value="Plan",$e(!0)}},"Explain"),W("sp\
an",{class:"fill"}),W(Vi,null),W(Hi,null)),W(fo,{current:e.text,open:c=>ne(c.text,c.values)}))}function Qi(){let{text:e,values:t}=Q.value,n=tr(()=>Et(e),[e]);return W(
"div",{class:"parameters"},n.map(({name:r,type:s,initial:o,required:a})=>W("label",{key:r},W("code",null,r),W("input",{value:t[r]??"",placeholder:o,required:a,spellcheck:!1,
inputMode:s==="int"||s==="float"?"decimal":void 0,onInput:i=>Ut({values:{...Q.value.values,[r]:i.currentTarget.value}}),onKeyDown:i=>i.key==="Enter"&&!i.ctrlKey&&
!i.metaKey&&void $e()}),W("span",{class:"small dim"},s))))}function Vi(){let{text:e,values:t}=Q.value,n=ie.value.some(r=>r.text===e&&r.saved);return W("button",
{disabled:e.trim()==="","aria-pressed":n,onClick:()=>{jt(e,t,!n)}},n?"Saved \u2605":"Save")}function Hi(){let[e,t]=Ji(""),n=Gs(Q.value);return W("button",{onClick:()=>{
navigator.clipboard.writeText(n).then(()=>t(n))}},e===n?"Copied":"Copy link")}function Ki(e,t){if(e.line===0)return[];let r=t.split(`
`).slice(0,e.line-1).reduce((a,i)=>a+i.length+1,0),s=Math.max(0,Math.min(r+Math.max(0,e.column-1),t.length-1)),o=le(t).tokens.find(a=>a.from<=s&&s<a.to);return[
{from:o?.from??s,to:o?.to??s+1,severity:"error",message:e.message}]}function No(){return cn("main",{class:"query"},cn("h1",{class:"hidden"},"Query"),cn(To,null),cn($o,null))}import{h as k,signal as sl,useEffect as Ao,useMemo as ol,useState as dn}from"../lib/preact.js";var Co=["string","int","float","bigfloat","bool","datetime","geo","password","float32vector","default","uid"];function Po(e){let t=["exact","hash","term","fullt\
ext","search","trigram","ngram","sha256"];return{string:t,default:t,datetime:["year","month","day","hour"]}[e]??(["int","float","bigfloat","bool","geo"].includes(
e)?[e]:[])}var nr=e=>/^[\w.-]+$/.test(e)?e:`<${e}>`;function rr(e){let t=[e.tokenizer?.length?`@index(${e.tokenizer.join(", ")})`:"",e.reverse&&"@reverse",e.count&&
"@count",e.lang&&"@lang",e.unique?"@unique":e.upsert&&"@upsert",e.no_conflict&&"@noconflict"].filter(Boolean);return`${nr(e.predicate)}: ${e.list?`[${e.type}]`:
e.type} ${t.map(n=>`${n} `).join("")}.`}var Oo=e=>`type ${nr(e.name)} {
${e.fields.map(t=>`  ${nr(t.name)}
`).join("")}}`;import{h as C,useEffect as jo,useRef as Yi,useState as Nt}from"../lib/preact.js";import{signal as Ui}from"../lib/preact.js";async function Eo(e,t){return(await N("/alter?dryRun=true",{type:"application/dql",body:e,signal:t})).data}async function Ro(e){await N("/alter?runInBackground=\
true",{type:"application/dql",body:e}),await ce(),or()}async function Lo(e,t){await N("/alter",{type:"application/json",body:JSON.stringify(e==="dropAttr"?{dropAttr:t}:
{dropOp:"TYPE",dropValue:t})}),await ce()}var sr=Ui(new Map);async function or(){for(;;){let[e]=await N("/health").catch(()=>[]),t=new Map((e?.indexing??[]).map(
n=>[n,0]));for(let n of e?.builds??[])t.set(n.predicate,n.done);if(sr.value=t,t.size===0)return;await new Promise(n=>setTimeout(n,500))}}async function Mo(e){let t=new Map;
for(let n=0;n<e.length;n+=50){let r=e.slice(n,n+50),s=r.map((a,i)=>`p${i}(func: has(${E(a.predicate)}${a.lang?"@.":""})) { count(uid) }`),o=await U(`{ ${s.join(
`
`)} }`,{timeout:"2s"}).catch(()=>{});o&&r.forEach((a,i)=>t.set(a.predicate,Number(o.data[`p${i}`]?.[0]?.count??0)))}return t}function qo({edited:e,close:t}){let[n,r]=Nt("predicate"in e?e.predicate:void 0),s="text"in e?e.text:rr(e.predicate),[o,a]=Nt(s),[i,l]=Nt(),[c,u]=Nt(""),d="predi\
cate"in e&&e.isNew,p="title"in e?e.title:d?"New predicate":`Change ${e.predicate.predicate}`,v="predicate"in e&&!d?Pe(On,e.predicate.predicate):Pe(On);jo(()=>{if(l(
void 0),u(""),!v||o===s||n?.predicate==="")return;let w=new AbortController,S=setTimeout(()=>{Eo(o,w.signal).then(Se=>{l(Se),Y.value={kind:"previewed",subject:o}},
Se=>!w.signal.aborted&&u(Se.message))},150);return()=>{clearTimeout(S),w.abort()}},[o]);let R=w=>{let S={...n,...w};w.type&&Object.assign(S,{tokenizer:[],lang:S.
lang&&S.type==="string",reverse:S.reverse&&S.type==="uid",list:S.list&&S.type!=="bool"&&S.type!=="password"}),r(S),a(rr(S))},g=()=>{Ro(o).then(()=>t(e),w=>u(w.message))},
P=Yi(null);jo(()=>{P.current?.scrollIntoView({block:"nearest"}),P.current?.contains(document.activeElement)||P.current?.focus()},[]);let f=i?.predicates.find(w=>w.
refusal);return C("section",{class:"panel change",ref:P,tabIndex:-1,"aria-label":p},C("div",{class:"head"},C("h2",null,p),C("span",{class:"fill"}),!d&&v&&C(el,{
edited:e,close:()=>t(e),fail:u}),C("button",{"aria-label":"Close",onClick:()=>t(e)},"\xD7")),C("div",{class:"form"},n&&C(Xi,{predicate:n,isNew:d,change:R}),C("t\
extarea",{class:"mono","aria-label":"Schema text",rows:n?1:8,value:o,spellcheck:!1,onInput:w=>{a(w.currentTarget.value),r(void 0)}}),C("div",{class:"row wrap",role:"\
status"},c&&C("p",{class:"bad"},c),f&&C("p",{class:"bad"},f.refusal," ",f.node&&C("a",{href:`#explore?node=${f.node}`},"Show the node")),!v&&C("p",{class:"dim"},
"You may read this definition, but not change it."),i&&!f&&C("p",{class:"dim"},Zi(i))),C("div",{class:"row"},C("button",{class:"run",disabled:!i||f!==void 0||!v,
onClick:g},"Apply"),C("button",{onClick:()=>{navigator.clipboard.writeText(o)}},"Copy text"))))}function Zi({predicates:e,types:t,seconds:n}){let r=e.reduce((o,a)=>o+
a.values,0);if(e.length===0&&t.length===0)return"This changes nothing.";let s=e.flatMap(o=>o.builds??[]);return r===0?"This takes effect immediately.":`Reads ${r.
toLocaleString("en")} values${s.length>0?` to build ${s.join(", ")}`:""}, in ${It(n)}. Queries and changes continue.`}function Xi({predicate:e,isNew:t,change:n}){
let r=Bt(),s=Po(e.type),o=e.tokenizer??[],a=c=>e.type==="datetime"?[]:o.filter(u=>u!==c),i=c=>n({tokenizer:o.includes(c)?a(c):[...a(c),c]}),l=(c,u)=>C("label",{
class:"row"},C("input",{type:"checkbox",checked:!!e[c],onChange:()=>n({[c]:!e[c]})}),u);return C("div",{class:"row wrap choices-row"},t&&C("label",{class:"row"},
"Name ",C("input",{class:"mono",ref:r,value:e.predicate,onInput:c=>n({predicate:c.currentTarget.value})})),C("label",{class:"row"},"Type"," ",C("select",{value:e.
type,onChange:c=>n({type:c.currentTarget.value})},Co.map(c=>C("option",null,c)))),!["bool","password"].includes(e.type)&&l("list","list"),e.type==="string"&&!e.
list&&l("lang","languages"),e.type==="uid"?[l("reverse","reverse"),l("count","count")]:null,s.length>0&&C("fieldset",{class:"row wrap"},C("legend",null,"Index"),
s.map(c=>C("label",{class:"row"},C("input",{type:"checkbox",checked:o.includes(c),onChange:()=>i(c)}),c))),o.length>0&&l("unique","unique"))}function el({edited:e,
close:t,fail:n}){let[r,s]=Nt(),o="predicate"in e?e.predicate.predicate:/^type <?([^>\s{]+)/.exec(e.text)?.[1]??"",a="text"in e;if(o===""||"title"in e&&e.title===
"New type")return null;if(r===void 0)return C("button",{class:"danger",onClick:()=>s("")},"Drop\u2026");let i=()=>{Lo(a?"dropType":"dropAttr",o).then(t,l=>n(l.message))};
return C("span",{class:"row"},C("input",{"aria-label":`Type ${o} to delete it${a?"":" with all its data"}`,placeholder:`Type ${o}`,value:r,onInput:l=>s(l.currentTarget.
value)}),C("button",{class:"danger",disabled:r!==o,onClick:i},"Drop ",a?"the type":"it with all data"))}import{h as Le,useEffect as tl,useState as ar}from"../lib/preact.js";var nl="no type";async function rl(e){let t=e.flatMap(a=>a.fields.filter(i=>G.value.get(i.name)?.type==="uid").map(i=>[a.name,i.name])),n=t.map(([a,i],l)=>{let[
c,u]=[E(i),G.value.get(i).list?"(first: 5)":""];return`e${l}(func: type(${E(a)}), first: 50) @filter(has(${c})) { to: ${c} ${u} { uid dgraph.type } }`}),r=n.length>
0?(await U(`{ ${n.join(`
`)} }`,{timeout:"10s"})).data:{},s=new Map;for(let[a,[i,l]]of t.entries()){let c=(r[`e${a}`]??[]).flatMap(u=>Oe(u.to));for(let u of new Set(c.flatMap(d=>d["dgra\
ph.type"]??[nl]))){let d=s.get(`${i} ${u}`);s.set(`${i} ${u}`,{from:i,to:u,name:d?`${d.name}, ${l}`:l})}}let o=[...e.map(a=>a.name),...[...s.values()].map(a=>a.
to)];return{nodes:new Map(o.map(a=>[a,{uid:a,label:a,type:a,edge:""}])),edges:s}}function Io({edit:e}){let{types:t}=T.value,[n,r]=ar(),[s,o]=ar(""),[a,i]=ar();if(tl(
()=>{rl(t).then(r,u=>o(u.message))},[t]),!n||t.length===0)return Le("p",{class:"empty dim"},s||(n?"The schema has no types to draw.":"Loading\u2026"));let l=t.find(
u=>u.name===a),c=l&&Le("aside",{class:"node","aria-label":"Selected type"},Le("h2",{class:"cut"},l.name),Le("dl",null,l.fields.map(({name:u})=>Le("div",null,Le(
"dt",null,u),Le("dd",null,[...n.edges.values()].filter(d=>d.from===l.name&&d.name.split(", ").includes(u)).map(d=>`\u2192 ${d.to}`).join(" ")||G.value.get(u)?.type)))));
return Le(lt,{graph:n,selected:a?[a]:[],select:i,expand:()=>l&&e(l),panel:c})}var se=sl(void 0),al={predicate:{predicate:"",type:"string"},isNew:!0},Do=e=>se.value={title:`Type ${e.name}`,text:Oo(e)},il=e=>{se.value===e&&(se.value=void 0)};
function Fo(){let[e,t]=dn(""),[n,r]=dn("List"),[s,o]=dn(new Map),[a,i]=dn(new Map),{predicates:l,types:c}=T.value;Ao(()=>{or()},[]),Ao(()=>{Mo(l).then(o,()=>{}),
Pn().then(d=>i(new Map(d.map(p=>[p.predicate,p.bytes??0]))),()=>{})},[l]);let u=ol(()=>l.filter(d=>d.predicate.toLowerCase().includes(e.toLowerCase())),[l,e]);return k(
"main",{class:`schema ${se.value?"editing":""}`},k("section",{class:"panel","aria-label":"Predicates"},k("div",{class:"head"},k("h1",null,"Schema"),k("div",{class:"\
views",role:"tablist","aria-label":"View"},["List","Graph"].map(d=>k("button",{role:"tab","aria-selected":n===d,onClick:()=>r(d)},d))),k("input",{type:"search",
hidden:n!=="List","aria-label":"Find a predicate",placeholder:"Find a predicate",value:e,onInput:d=>t(d.currentTarget.value)}),k("span",{class:"dim"},l.length,"\
 predicates"),k("span",{class:"fill"}),k("button",{class:"framed",onClick:()=>se.value=al},"New predicate")),n==="Graph"&&k(Io,{edit:Do}),k("div",{class:"scroll",
hidden:n!=="List",tabIndex:0,role:"region","aria-label":"List of predicates"},k("table",{class:"list"},k("thead",null,k("tr",null,k("th",null,"Predicate"),k("th",
null,"Type"),k("th",null,"Index"),k("th",null,"Other"),k("th",{class:"number"},"Nodes"),k("th",{class:"number"},"Size"))),k("tbody",null,u.map(d=>k(ll,{key:d.predicate,
predicate:d,count:s.get(d.predicate),bytes:a.get(d.predicate)})))),l.length===0&&k("p",{class:"empty dim"},"The database has no predicates yet. The first write \
defines them, or a new one here."))),k("section",{class:"panel types","aria-label":"Types"},k("div",{class:"head"},k("h2",null,"Types"),k("span",{class:"fill"}),
k("button",{onClick:()=>se.value={title:"New type",text:`type Name {
  
}`}},"New type")),k("ul",{class:"scroll"},c.map(d=>k("li",{key:d.name},k("button",{onClick:()=>Do(d)},d.name),k("ul",null,d.fields.map(p=>k("li",{class:"mono"},
p.name))))),c.length===0&&k("li",{class:"dim"},"A type is a list of predicates. It gives nodes a colour, and expand(_all_) its meaning."))),se.value&&k(qo,{key:JSON.
stringify(se.value),edited:se.value,close:il}))}function ll({predicate:e,count:t,bytes:n}){let r=sr.value.get(e.predicate),s=se.value&&"predicate"in se.value&&se.
value.predicate===e,o=[e.reverse&&"reverse",e.count&&"count",e.unique?"unique":e.upsert&&"upsert",e.no_conflict&&"noconflict"].filter(Boolean);return k("tr",{class:s?
"on":""},k("td",null,k("button",{class:"mono",onClick:()=>se.value={predicate:e,isNew:!1}},e.predicate)),k("td",null,e.list?`[${e.type}]`:e.type,e.lang&&"@"),k(
"td",null,e.tokenizer?.join(" "),r!==void 0&&k("progress",{"aria-label":`Index of ${e.predicate}`,value:r})),k("td",{class:"dim"},o.join(" ")),k("td",{class:"nu\
mber"},t?.toLocaleString("en")),k("td",{class:"number"},n?ue(n):""))}import{h as oe,useState as pl}from"../lib/preact.js";async function _o(){await N("/v1/example",{method:"POST",type:"application/json",body:"{}"}),await ce()}import{computed as cl,effect as dl,signal as ul}from"../lib/preact.js";var un=e=>()=>{ne(e),Z.value="editor",q("query")},ir=e=>te.value.result?.data[e]??[],pn=(e,t)=>Y.value?.kind===e&&Y.value.subject.includes(t),we=[{title:"Ask",text:"\
A query names the fields that you want. The result has the same shape.",action:{label:"Write a query",run:un(`# Who directed the most films?
{
  var(func: has(director.film)) { n as count(director.film) }
  prolific(func: uid(n), orderdesc: val(n), first: 3) {
    name@en
    films: val(n)
  }
}
`)},tasks:[{text:"Run it with Ctrl Enter, and open Table.",isDone:()=>ir("prolific").length>0},{text:"Change first: 3 to 5, and run it again.",isDone:()=>ir("pr\
olific").length>=5}]},{title:"See",text:"Edges lead from node to node. Nested braces follow them, and a tilde follows an edge backwards.",action:{label:"Write t\
he next query",run:un(`# What became of Kurosawa's films?
{
  kurosawa(func: eq(name@en, "Akira Kurosawa")) {
    name@en
    director.film @filter(has(~remake_of)) {
      name@en
      ~remake_of {
        name@en
        directed_by { name@en }
      }
    }
  }
}
`)},tasks:[{text:"Run it, and open Graph.",isDone:()=>ir("kurosawa").length>0},{text:"Click on a node, or go to the graph with Tab and press an arrow key. The p\
anel shows everything about the node.",isDone:()=>Y.value?.kind==="selected"}]},{title:"Walk",text:"You need no query to look around. Explore begins with one no\
de, and each click adds neighbours.",action:{label:"Open Explore",run:()=>q("explore")},tasks:[{text:"Find \u201CJohn Sturges\u201D, and show his films: press E, or click\
 on director.film.",isDone:()=>pn("expanded","John Sturges")},{text:"Which actors played for him and for Sergio Leone? Find \u201CSergio Leone\u201D, and ask how he is co\
nnected to John Sturges.",isDone:()=>pn("connected","Sergio Leone")&&pn("connected","John Sturges")}]},{title:"Change",text:"A change is written as facts: subje\
ct, predicate, object. This one adds you as a critic with a rating for a film.",action:{label:"Write the change",run:un(`# Rate a film
upsert {
  query { film as var(func: eq(name@en, "Yojimbo")) }
  mutation {
    set {
      _:you <name> "You"@en .
      _:you <dgraph.type> "Critic" .
      _:you <reviewed> uid(film) (stars=5) .
    }
  }
}
`)},tasks:[{text:"Preview it with Ctrl Enter. Nothing is saved until you press Change data.",isDone:()=>/^Saved/.test(te.value.message??"")},{text:"Press Ctrl K\
, and find \u201CYou\u201D in the graph.",isDone:()=>pn("selected","You")}]},{title:"Look inside",text:"The plan shows what a query costs, and which index it us\
es.",action:{label:"Write a search",run:un(`# Films with both words
{
  q(func: allofterms(name@en, "apollo men")) {
    name@en
    directed_by { name@en }
  }
}
`)},tasks:[{text:"Run it, and open Plan. The first step searches \u201Cby index\u201D.",isDone:()=>te.value.text.includes("allofterms")&&te.value.result!==void 0},
{text:"In Schema, choose name, and remove the index term. Do not apply it: without this index, the server would refuse the query.",isDone:()=>Y.value?.kind==="p\
reviewed"&&Y.value.subject.startsWith("name:")&&!Y.value.subject.includes("term")}]}],Go="dragg.tour",Ve=ul(JSON.parse(localStorage.getItem(Go)??"null")??{chapter:-1,
done:[]});Ve.subscribe(e=>localStorage.setItem(Go,JSON.stringify(e)));var lr=cl(()=>we[Ve.value.chapter]);function Ct(e){Y.value=void 0,Ve.value={chapter:e<we.length?
e:-1,done:[]}}dl(()=>{let e=lr.value,{chapter:t,done:n}=Ve.value,r=e?.tasks.map((s,o)=>n[o]===!0||(o===0||n[o-1]===!0)&&s.isDone())??[];r.some((s,o)=>s!==(n[o]??
!1))&&(Ve.value={chapter:t,done:r})});function zo(){let[e,t]=pl(""),n=G.value.has("director.film"),r=o=>{Ct(o);let{action:a}=we[o];a?a.run():q("query")},s=()=>{t("Loading\u2026"),_o().then(()=>r(0),
o=>t(o.message))};return oe("main",null,oe("section",{class:"panel","aria-label":"Tour"},oe("div",{class:"empty"},oe("h1",null,"From zero to your own query in f\
ive minutes"),n?oe("p",null,"Each step happens on the real pages. You can leave at any time."):oe("p",null,"The tour uses an example with about 1,150 films, the\
ir directors and some actors."," ",T.value.predicates.length>0&&"It adds them to your database, with the predicates that the page Schema then shows."),oe("ol",{
class:"chapters"},we.map((o,a)=>oe("li",null,oe("button",{disabled:!n,onClick:()=>r(a)},a+1,". ",o.title),oe("span",{class:"dim"},o.text)))),n?oe("button",{class:"\
run",onClick:()=>r(0)},"Start"):oe("button",{class:"run",onClick:s},"Load the example and start"),e&&oe("p",{role:"status"},e))))}import{Fragment as Qo,h as j}from"../lib/preact.js";import{h as He}from"../lib/preact.js";var ml={query:"M4 5l4 5-4 5M10 15h6",graphql:"M10 3l6 3.5v7L10 17l-6-3.5v-7zM10 3L4 13.5h12z",explore:"M5 6a2 2 0 1 0 .01 \
0M15 5a2 2 0 1 0 .01 0M11 15a2 2 0 1 0 .01 0M7 8h6M6 10l4 5M14 9l-2 6",schema:"M3 5h14M3 10h14M3 15h9",data:"M4 5c0-2.7 12-2.7 12 0s-12 2.7-12 0v10c0 2.7 12 2.7\
 12 0V5M4 10c0 2.7 12 2.7 12 0",cluster:"M4 4h12v5H4zM4 11h12v5H4zM7 6.5h.1M7 13.5h.1",tour:"M10 3l2 5 5 2-5 2-2 5-2-5-5-2 5-2z"},Wo=({name:e})=>He("svg",{viewBox:"\
0 0 20 20","aria-hidden":"true"},He("path",{d:ml[e]})),Jo=()=>He("svg",{viewBox:"0 0 24 24","aria-hidden":"true"},He("path",{d:"M5 4h6.5a8 8 0 0 1 0 16H5z"}),He(
"circle",{cx:"5",cy:"4",r:"2.4"}),He("circle",{cx:"5",cy:"20",r:"2.4"}),He("circle",{cx:"19.5",cy:"12",r:"2.4"}));import{h as Ke,signal as fl,useEffect as cr,useMemo as gl,useRef as bl,useState as dr}from"../lib/preact.js";var dt=fl(!1);function Bo({entries:e,find:t}){let n=bl(
null),[r,s]=dr(""),[o,a]=dr([]),[i,l]=dr(0),c=gl(e,[]),u=r.trim().toLowerCase(),p=[...c.filter(g=>`${g.label} ${g.detail}`.toLowerCase().includes(u)).slice(0,o.
length>0?8:50),...o];cr(()=>n.current?.showModal(),[]),cr(()=>{l(0);let g=setTimeout(()=>{(u.length>1?t(r).catch(()=>[]):Promise.resolve([])).then(a)},80);return()=>clearTimeout(
g)},[r]),cr(()=>document.getElementById(`found-${i}`)?.scrollIntoView({block:"nearest"}),[i]);let v=g=>{g&&(n.current?.close(),g.open())},R=g=>{let P={ArrowDown:1,
ArrowUp:-1}[g.key];if(P)l((i+P+p.length)%Math.max(p.length,1));else if(g.key==="Enter")v(p[i]);else return;g.preventDefault()};return Ke("dialog",{class:"palett\
e",ref:n,"aria-label":"Find",onClose:()=>dt.value=!1,onClick:g=>g.target===g.currentTarget&&n.current?.close()},Ke("input",{role:"combobox","aria-expanded":"tru\
e","aria-controls":"found","aria-activedescendant":`found-${i}`,"aria-label":"Find a node, page or command",placeholder:"Find a node, page or command",value:r,onInput:g=>s(
g.currentTarget.value),onKeyDown:R}),Ke("ul",{id:"found",role:"listbox","aria-label":"Found"},p.map((g,P)=>Ke("li",{id:`found-${P}`,role:"option","aria-selected":P===
i,onClick:()=>v(g)},Ke("b",{class:"cut"},g.label),Ke("span",null,g.detail))),p.length===0&&Ke("li",{role:"option","aria-selected":"false"},"Nothing found")))}function Vo({pages:e,tabs:t,addTab:n,children:r}){return j(Qo,null,ke.value?null:j("div",{class:"strip",role:"alert"},j("b",null,"No response from ",location.host,
".")," Your text is kept. Trying again every second."),j("nav",{class:"pages","aria-label":"Pages"},j("a",{class:"logo",href:"#query","aria-label":"Dragg"},j(Jo,
null)),e.map(({name:s,title:o})=>j(Qo,{key:s},s==="tour"&&j("span",{class:"fill"}),j("a",{href:`#${s}`,"aria-current":fe.value.page===s?"page":void 0},j(Wo,{name:s}),
o)))),j("header",{class:"top"},j("ul",{class:"tabs","aria-label":"Open queries"},t.map(s=>j("li",{class:s.isCurrent?"on":""},j("button",{class:"cut","aria-curre\
nt":s.isCurrent?"true":void 0,onClick:s.open},s.name),t.length>1&&j("button",{class:"close","aria-label":`Close ${s.name}`,onClick:s.close},"\xD7")))),j("button",
{"aria-label":"New query",onClick:n},"+"),j("span",{class:"fill"}),j("button",{class:"find",onClick:()=>dt.value=!0},"Find a node, page or command ",j("kbd",null,
"Ctrl K")),A.value&&j("button",{onClick:xr},"Log out ",A.value.user),j("span",{class:`status ${ke.value?"":"lost"}`},j("i",null),j("span",null,location.hostname,
", ",ke.value?"connected":"no response"))),r)}import{h as Me,signal as vl,useEffect as yl,useRef as hl}from"../lib/preact.js";var Pt=vl(!1),wl=[["Ctrl K","Find a node, page, predicate, saved query or comman\
d"],["Ctrl Enter","Run the query"],["Ctrl Space","Suggest words"],["Ctrl /","Turn lines into comments"],["Arrows","In a graph: follow an edge in that direction"],
["E or Enter","In a graph: show the neighbours of the selected node"],["H","In a graph: hide the selected node"],["+ \u2212 F","In a graph: zoom, and show every\
thing"],["Esc","Close, or select nothing"]];function Ho(){let e=hl(null);return yl(()=>e.current?.showModal(),[]),Me("dialog",{ref:e,"aria-label":"Keys",onClose:()=>Pt.
value=!1},Me("div",{class:"body"},Me("h2",null,"Keys"),Me("dl",{class:"keys"},wl.map(([t,n])=>[Me("dt",null,t),Me("dd",null,n)])),Me("form",{method:"dialog",class:"\
row"},Me("button",{class:"framed"},"Close"))))}import{h as ee,useRef as xl}from"../lib/preact.js";function Ko(){let e=xl(null),t=lr.value;if(!t)return null;let{chapter:n,done:r}=Ve.value,s=t.tasks.every((i,l)=>r[l]),o=n===we.length-1,a=()=>{Ct(n+1),e.current?.
focus()};return ee("aside",{class:"tour panel","aria-label":"Tour"},ee("div",{class:"head"},ee("span",{class:"dim"},n+1," of ",we.length),ee("span",{class:"fill"}),
ee("button",{"aria-label":"Leave the tour",onClick:()=>Ct(we.length)},"\xD7")),ee("div",{class:"steps",role:"status"},ee("h2",null,t.title),ee("p",null,t.text),
t.action&&ee("button",{class:"framed",ref:e,onClick:t.action.run},t.action.label),ee("ol",null,t.tasks.map((i,l)=>ee("li",{class:r[l]?"done":""},ee("i",{"aria-l\
abel":r[l]?"Done":"To do",role:"img"},r[l]?"\u2713":l+1),ee("span",null,i.text)))),ee("button",{class:s?"run":"",onClick:a},o?"Finish":s?`Next: ${we[n+1].title}`:
"Skip this step")))}var mn=[{name:"query",title:"Query",page:No},{name:"graphql",title:"GraphQL",page:ao},{name:"explore",title:"Explore",page:Js},{name:"schema",title:"Schema",page:Fo},
{name:"data",title:"Data",page:Es},{name:"cluster",title:"Cluster",page:ns},{name:"tour",title:"Tour",page:zo}];function Tl(){let e=mn.find(n=>n.name===fe.value.
page)??mn[0];Sl(()=>{document.title=`${e.name==="query"?Gn(Q.value):e.title} \xB7 Dragg`});let t=z.value.map(n=>({name:Gn(n),isCurrent:e.name==="query"&&n.id===
Q.value.id,open:()=>{Ee.value=n.id,q("query")},close:()=>Fs(n.id)}));return Ue(Vo,{pages:mn,tabs:t,addTab:Uo},De.value?Ue(io,null):Ue(e.page,null),Ue(Ko,null),Pt.
value&&Ue(Ho,null),dt.value&&Ue(Bo,{entries:Nl,find:Cl}))}function Uo(){ne(""),q("query")}function Nl(){let e=[["Run the query","Ctrl \u21B5",()=>{$e()}],["New \
query","",Uo],["Show all keys","?",()=>Pt.value=!0],["Light theme","",()=>Fe.value="light"],["Dark theme","",()=>Fe.value="dark"],["Theme of the system","",()=>Fe.
value="system"]],t=ie.value.filter(r=>r.saved).map(r=>({label:xe(r.text),detail:"saved query",open:()=>(ne(r.text,r.values),q("query"))})),n=T.value.predicates.
map(r=>({label:r.predicate,detail:Rt(r),open:()=>(ne(Tn(r.predicate)),q("query"))}));return[...mn.map(({name:r,title:s})=>({label:s,detail:"page",open:()=>q(r)})),
...e.map(([r,s,o])=>({label:r,detail:s||"command",open:o})),...t,...n]}async function Cl(e){return(await Mt(e)).map(({uid:n,label:r,type:s})=>({label:r,detail:s||
n,open:()=>(Z.value="graph",q("explore",{node:n}))}))}addEventListener("keydown",e=>{(e.ctrlKey||e.metaKey)&&e.key.toLowerCase()==="k"&&(e.preventDefault(),dt.value=
!0);let t=e.composedPath()[0];e.key==="?"&&!t.isContentEditable&&!/^(INPUT|TEXTAREA|SELECT)$/.test(t.tagName)&&(Pt.value=!0)});function Yo(){let{page:e,parameters:t}=fe.
value,n=t.get("text");e!=="query"||n===null||(ne(n,JSON.parse(t.get("values")??"{}")),Jt("query"))}Yo();addEventListener("hashchange",Yo);$l(Ue(Tl,null),document.
body);jr();kl(()=>{!ke.value||De.value&&!A.value||(ce().catch(()=>{}),Yr().catch(()=>{}))});Pr();
