import{effect as Pc,h as dt,render as Cc,useEffect as Oc}from"../lib/preact.js";var v=(e,n)=>({form:e,text:n}),Ke={pagerank:v("pagerank(p, iterations: 20, damping: 0.85)","The nodes of the edges p, the most important first."),components:v("\
components(p)","The nodes of the edges p, each with the smallest uid that is connected to it."),strong_components:v("strong_components(p)","Like components, for\
 nodes that reach each other in the direction of p."),label_propagation:v("label_propagation(p, iterations: 10)","Communities, by the most frequent label of the\
 neighbors."),louvain:v("louvain(p, resolution: 1)","Communities with many edges p inside, and few between them."),triangles:v("triangles(p)","The nodes of the \
edges p, each with its number of triangles."),clustering:v("clustering(p)","The nodes of the edges p, each with the fraction of its pairs of neighbors that have\
 an edge."),distances:v("distances(p, from: 0x1)","The nodes that the edges p reach from a start, the nearest first."),jaccard:v("jaccard(p, from: 0x1)","The no\
des that share targets of the edges p with a start, the most similar first."),betweenness:v("betweenness(p, samples: 100)","The nodes of the edges p, each with \
the number of shortest paths through it.")},Ua=[["nodes",v("nodes: type(T)","Only these nodes belong to the graph, also without edges."),Object.keys(Ke)],["weig\
ht",v("weight: f","The facet with the weights of the edges."),["pagerank","label_propagation","louvain","distances"]],["directed",v("directed: false","Whether t\
he direction of edges matters."),["pagerank","clustering","distances","betweenness","jaccard"]],["iterations",v("iterations: 20","The maximum number of iteratio\
ns."),["pagerank","label_propagation","louvain"]],["damping",v("damping: 0.85","The part of its rank that a node passes on."),["pagerank"]],["resolution",v("res\
olution: 1","A higher value finds smaller communities."),["louvain"]],["from",v("from: uid(v)","The start."),["distances","pagerank","jaccard"]],["depth",v("dep\
th: 3","The maximum number of edges from the start."),["distances"]],["samples",v("samples: 100","Estimates the result from the paths of so many nodes."),["betw\
eenness"]]],Gr=e=>Object.fromEntries(Ua.filter(n=>n[2].includes(e)).map(n=>[n[0],n[1]])),Ct={eq:v("eq(p, a, b)","Nodes whose p equals one of the values."),has:v(
"has(p)","Nodes with a value or an edge of p."),uid:v("uid(0x1, v)","Nodes with these uids, or those of a variable."),type:v("type(T)","Nodes of a type."),allofterms:v(
'allofterms(p, "a b")',"Nodes whose text contains all words."),anyofterms:v('anyofterms(p, "a b")',"Nodes whose text contains one of the words."),alloftext:v('a\
lloftext(p, "a b")',"Nodes whose text contains all words, by their stems."),anyoftext:v('anyoftext(p, "a b")',"Nodes whose text contains one of the words, by th\
eir stems."),search:v('search(p, 10, "a b")',"The 10 texts that fit the words best. Only at the root."),nearest:v("nearest(p, 10, $v)","The 10 nodes with the mo\
st similar vectors. Only at the root."),fuse:v("fuse(10, a, b)","The 10 nodes with the best places in the variables a and b. Only at the root."),regexp:v("regex\
p(p, /a.*b/i)","Nodes whose text matches. i ignores upper and lower case."),match:v('match(p, "text", 2)',"Nodes whose text differs by at most that many letters\
."),ngram:v('ngram(p, "a b")',"Nodes whose text contains the words next to each other."),ge:v("ge(p, a)","Nodes whose p is at least a."),gt:v("gt(p, a)","Nodes \
whose p is greater than a."),le:v("le(p, a)","Nodes whose p is at most a."),lt:v("lt(p, a)","Nodes whose p is less than a."),between:v("between(p, a, b)","Nodes\
 whose p is from a to b, both included."),uid_in:v("uid_in(p, 0x1)","Nodes whose edge p leads to one of the given nodes. Only in filters."),near:v("near(p, [lon\
, lat], metres)","Nodes whose place is near a point."),within:v("within(p, [[\u2026]])","Nodes whose place is in a polygon."),contains:v("contains(p, [lon, lat]\
)","Nodes whose polygon contains a point."),intersects:v("intersects(p, [[\u2026]])","Nodes whose polygon overlaps another one.")},qn={first:v("first: 10","Only\
 the first nodes."),offset:v("offset: 10","Skips nodes."),after:v("after: 0x2a","Only nodes with a greater uid, or those after a cursor()."),orderasc:v("orderas\
c: p","Sorts by a predicate, the smallest first."),orderdesc:v("orderdesc: p","Sorts by a predicate, the largest first.")},In={"@filter":v("@filter(\u2026)","Ke\
eps the nodes that fulfil a condition."),"@cascade":v("@cascade","Omits nodes that lack one of the fields."),"@normalize":v("@normalize","Returns one flat objec\
t for each path, with the fields that have another key."),"@recurse":v("@recurse(depth: 3)","Requests the same fields again below every edge."),"@groupby":v("@g\
roupby(p)","Groups nodes by a value."),"@facets":v("@facets","Returns the facets of an edge.")},Gn={uid:v("uid","The uid of the node."),count:v("count(p)","The \
number of values or edges."),expand:v("expand(_all_)","Every field of the node's types."),val:v("val(x)","The value of a variable for the node."),score:v("score\
()","The score that the search or algorithm of the block has computed."),cursor:v("cursor()","The position of the node in the order of its list, for after."),math:v(
"math(a + b)","A value that is computed from variables.")},ut=["int","float","bigfloat","exact","year","month","day","hour","bool"],Qa={lt:ut,le:ut,ge:ut,gt:ut,
between:ut,eq:[...ut,"hash","term","fulltext","search","ngram","sha256"],anyofterms:["term"],allofterms:["term"],anyoftext:["fulltext","search"],alloftext:["ful\
ltext","search"],search:["search"],ngram:["ngram"],regexp:["trigram"],match:["trigram"],near:["geo"],within:["geo"],contains:["geo"],intersects:["geo"]};function Kt(e,n){
let t=Qa[e];return!t||t.some(r=>n.includes(r))?void 0:t}var Ja=[["comment",/#[^\n]*/y],["string",/"(?:[^"\\\n]|\\.)*"?/y],["variable",/\$\w*/y],["spread",/\.\.\.\s*\w*/y],["directive",/@(?=filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if|lang|index|reverse|count|upsert)\w+/y],
["language",/@[\w:.*-]*/y],["number",/-?\d+(?:\.\d+)?(?![\w.])/y],["word",/<~?[^>\n]*>?|~?<[^>\n]*>?|~?[\p{L}_][\p{L}\p{N}_.-]*|~|0x[0-9a-fA-F]+|\d[\w-]*/uy]],Ot=new Set(
["has","eq","lt","le","gt","ge","between","anyofterms","allofterms","anyoftext","alloftext","ngram","regexp","match","near","within","contains","intersects","ui\
d_in","checkpwd","count","similar_to","nearest","search","highlight"]),zr=new Set(["uid","type","val","math","min","max","sum","avg","expand","len","distance","\
score","cursor","fuse"]);function xe(e){let n=[],t=[{place:"top",owner:"",argument:0,key:""}];for(let r=0;r<e.length;){if(/\s/.test(e[r])){r++;continue}let o=t.
at(-1),[s,a]=Va(e,r,o),i={kind:s,text:a,from:r,to:r+a.length,place:o.place,role:""};r=i.to,s==="mark"?Ha(i,n,t):s==="word"&&(i.role=Ya(i,o,e)),s!=="comment"&&n.
push(i)}return{tokens:n,frames:t}}function Va(e,n,t){if(e[n]==="/"&&t.owner==="regexp"){let r=/\/(?:[^/\\\n]|\\.)*\/?\w*/y;return r.lastIndex=n,["pattern",r.exec(
e)[0]]}for(let[r,o]of Ja){o.lastIndex=n;let s=o.exec(e);if(s?.[0])return[r,s[0]]}return["mark",e[n]]}function Ha(e,n,t){let r=t.at(-1);switch(e.text){case"(":case"\
{":t.push(Ka(e.text,n,r));break;case")":case"}":t.length>1&&t.pop();break;case",":r.argument++,r.key="";break;case":":r.key=n.at(-1)?.text??""}}function Ka(e,n,t){
let r=n.at(-1),o=r?.kind==="word"||r?.kind==="directive"?r.text.toLowerCase():(r?.kind==="language",""),s=i=>({place:i,owner:o,argument:0,key:""});if(e==="(")return t.
place==="top"?s(o==="schema"?"schema":"parameters"):o==="@filter"?s("filter"):o==="@groupby"?s("group"):r?.kind==="directive"||t.place==="directive"?s("directiv\
e"):t.place==="blocks"?s("options"):t.place==="filter"&&r?.text==="("||t.place==="filter"&&/^(and|or|not)$/.test(o)?s("filter"):t.place==="body"&&!Ot.has(o)&&!zr.
has(o)?s("options"):s("arguments");if(/^(set|delete)$/.test(o)&&(t.place==="blocks"||t.place==="quads"))return s("quads");if(t.place==="quads"||t.place==="schem\
a")return s(t.place);if(t.place!=="top")return s(o==="query"&&t.owner==="upsert"||o==="mutation"?"blocks":"body");let a=n.findLast(i=>i.place==="top"&&(i.role===
"keyword"||i.text==="}"))?.text.toLowerCase();return s(a==="fragment"?"body":a==="schema"?"schema":"blocks")}function Ya(e,n,t){let r=/^\s*(\bas\b|[:({@]|)/.exec(
t.slice(e.to,e.to+40))?.[1],o=e.text.toLowerCase();switch(n.place){case"top":return/^(query|fragment|schema|upsert|mutation)$/.test(o)?"keyword":"block";case"bl\
ocks":return/^(as|var|shortest|set|delete|query|mutation)$/.test(o)?"keyword":"block";case"options":return r===":"?"keyword":n.key==="func"||o==="score"&&r==="("?
"function":/^order(asc|desc)$/.test(n.key)&&r!=="("?"predicate":"";case"filter":return/^(and|or|not)$/.test(o)?"keyword":"function";case"arguments":return n.owner===
"type"?"type":r==="("?"function":Object.hasOwn(Ke,n.owner)?r===":"?"keyword":n.key?"":"predicate":n.argument===0&&Ot.has(n.owner)&&o!=="uid"?"predicate":"";case"\
group":return r==="("?"function":"predicate";case"body":return r===":"||r==="as"?"alias":o==="as"?"keyword":r==="("&&(Ot.has(o)||zr.has(o))?"function":o==="uid"?
"keyword":"predicate";default:return""}}var Et=e=>e.replace(/^[<~]+|>$/g,"");function Yt(e){return[...(/^[^{]*?\bquery\b[^({]*\(([^)]*)\)/s.exec(e.replace(/#[^\n]*/g,
""))?.[1]??"").matchAll(/(\$\w+)\s*:\s*(\w+)(!?)\s*(?:=\s*("(?:[^"\\]|\\.)*"|[^\s,]+))?/g)].map(([,t,r,o,s])=>({name:t,type:r,required:o==="!",initial:s?.startsWith(
'"')?JSON.parse(s):s??""}))}var Lt=e=>/^\s*(upsert\b|mutation\b|\{\s*(set|delete)\s*\{)/.test(e.replace(/#[^\n]*/g,""));function Me(e){let n=/^\s*#\s*(\S[^\n]*)/.
exec(e)?.[1];if(n)return n.trim();if(Lt(e))return"Change";let t=/\bquery\s+(\w+)/.exec(e)?.[1];if(t&&t.length>1)return t;let r=xe(e).tokens.find(o=>o.place==="b\
locks"&&o.role==="block")?.text;return r&&r.length>1?r:/\bfunc\s*:\s*(\w+\([^)]*\))/.exec(e)?.[1]??t??r??"Untitled"}var Za=50;function Zt(e){let n=e.type==="uid"?"edge":e.type+(e.lang?"@":"");return[e.list&&e.type!=="uid"?`[${n}]`:n,...e.tokenizer??[],e.count?"count":""].filter(
Boolean).join(" ")}function Br(e,n,t){let r=e.slice(0,n),o=/(?:\.\.\.|[$@~]|<)?[\p{L}\p{N}_.]*$/u.exec(r)[0],s=n-o.length,a=xe(r.slice(0,s)),i=a.tokens.at(-1);if(i?.
kind==="string"&&i.to===s&&!/[^\\]"$/.test(i.text)||/#[^\n]*$/.test(r))return;let c=i!==void 0&&i.to===s,d=o.startsWith("@")?c&&i.kind==="word"?ni(e):Ye(In):Xa(
a,e,t,o),u=o.toLowerCase(),m=d.filter(p=>p.label.toLowerCase().includes(u)||p.label.toLowerCase().startsWith(u));return m.sort((p,N)=>Number(N.label.toLowerCase().
startsWith(u))-Number(p.label.toLowerCase().startsWith(u))),{from:s,suggestions:m.slice(0,Za)}}function Xa({tokens:e,frames:n},t,r,o){let s=n.at(-1),a=!n.some(i=>i.
place==="filter"||i.place==="body");if(o.startsWith("$"))return[...new Set(t.match(/\$\w+/g))].filter(i=>i!==o).map(i=>({label:i}));if(o.startsWith("..."))return Wr(
t);switch(s.place){case"top":return[{label:"query",detail:"with variables",apply:`query name($a: string) {
  
}`},{label:"fragment",detail:"named fields",apply:`fragment name {
  
}`}];case"blocks":return[{label:"q(func: \u2026)",apply:"q(func: "},{label:"var(func: \u2026)",apply:"var(func: ",info:"A block that does not appear in the resu\
lt."}];case"options":return s.key==="func"?Ye({...Ct,...Ke},"(").filter(i=>i.label!=="uid_in"):s.key.startsWith("order")?r.predicates.filter(i=>i.type!=="uid").
map(Rt):s.key?[]:[...n.at(-2)?.place==="blocks"&&s.argument===0?[{label:"func",apply:"func: "}]:[],...Ye(qn,": ")];case"filter":return e.at(-1)?.text===")"?[{label:"\
and"},{label:"or"}]:[...Ye(Ct,"("),{label:"not"}];case"arguments":return ei(s,a,t,r);case"group":return r.predicates.map(Rt);case"body":return[...Qr(r),...Ye(Gn),
...Wr(t)];default:return[]}}function ei(e,n,t,r){if(e.owner==="type"||e.owner==="expand")return[...e.owner==="expand"?[{label:"_all_"}]:[],...r.types.map(s=>({label:s.
name,detail:"type"}))];if(Object.hasOwn(Ke,e.owner))return ti(e,r);if(e.argument>0)return[];if(!Ot.has(e.owner))return[...new Set([...t.matchAll(/([\w]+)\s+as\b/g)].
map(s=>s[1]))].map(s=>({label:s,detail:"variable"}));let o=r.predicates.filter(s=>!n||!Kt(e.owner,s.tokenizer??[]));return e.owner==="has"||e.owner==="count"?Qr(
{...r,predicates:o}):o.filter(s=>s.type!=="uid").map(Rt)}function ti(e,n){if(e.key==="nodes")return Ye(Ct,"(").filter(r=>!/^(uid_in|search|nearest|fuse)$/.test(
r.label));if(e.key)return[];let t=n.predicates.filter(r=>r.type==="uid").map(Rt);return e.argument===0?t:[...Ye(Gr(e.owner),": "),...t]}var Ur=e=>/^~?[\w.-]+$/.
test(e)?e:`<${e}>`,Rt=e=>({label:Ur(e.predicate),detail:Zt(e)});function Qr(e){let n=e.predicates.filter(t=>t.reverse).map(t=>({label:`~${Ur(t.predicate)}`,detail:"\
edge backwards"}));return[...e.predicates.map(Rt),...n,{label:"dgraph.type",detail:"[string]"}]}var Wr=e=>[...e.matchAll(/\bfragment\s+(\w+)/g)].map(n=>({label:`\
...${n[1]}`,detail:"fragment"}));function ni(e){return[...[...new Set(["en",...[...e.matchAll(/@([a-z]{2})\b/g)].map(t=>t[1])])].map(t=>({label:`@${t}`})),{label:"\
@.",detail:"any language"},{label:"@*",detail:"all languages"}]}var Ye=(e,n="")=>Object.entries(e).map(([t,{form:r,text:o}])=>({label:t,detail:r,info:o,apply:r.
startsWith(`${t}(`)?`${t}(`:t+(n===": "?n:"")}));function Jr(e,n,t){let r=xe(e).tokens.find(i=>i.from<=n&&n<i.to);if(!r)return;let o=r.text.toLowerCase(),s=r.role===
"predicate"?void 0:In[o]??(r.role==="function"?Ct[o]??Ke[o]:void 0)??Gn[o]??qn[o],a=t.predicates.find(i=>i.predicate===Et(r.text));return s?{from:r.from,to:r.to,
text:`${s.form}
${s.text}`}:a&&r.role==="predicate"?{from:r.from,to:r.to,text:`${a.predicate}: ${Zt(a)}`}:void 0}import{signal as si}from"../lib/preact.js";import{signal as Wn}from"../lib/preact.js";var zn="dragg.session",D=Wn(JSON.parse(sessionStorage.getItem(zn)??"null")??void 0);D.subscribe(e=>{e?sessionStorage.
setItem(zn,JSON.stringify(e)):sessionStorage.removeItem(zn)});var Xe=Wn(!1);function Xt(){return D.value?{"X-Dgraph-AccessToken":D.value.access}:{}}var Ze=Wn(void 0),
Vr=0,ri=9*6e4;async function Hr(){return D.value?((Ze.value===void 0||Vr<Date.now())&&(Vr=Date.now()+ri,Ze.value=await Bn({refresh_token:D.value.refresh},"?oper\
ator=true").then(e=>e.access,()=>"")),Ze.value?{Authorization:`Bearer ${Ze.value}`}:{}):{}}async function Kr(e,n,t){let r=await Bn({userid:e,password:n,namespace:t});
D.value={user:e,namespace:t,...r},Ze.value=void 0,Xe.value=!1}function Yr(){D.value=void 0,Xe.value=!0}async function Zr(){let e=D.value;if(!e)return!1;try{return D.
value={...e,...await Bn({refresh_token:e.refresh})},!0}catch{return D.value=void 0,!1}}async function Bn(e,n=""){let r=await(await fetch(`/login${n}`,{method:"P\
OST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e)})).json();if(r.errors)throw new Error(r.errors[0].message);return{access:r.data.accessJWT,
refresh:r.data.refreshJWT}}var Oe=si(!0),J=class extends Error{class;line;column;constructor(n,t={}){super(n),this.class=t.class??"",this.line=t.line??0,this.column=t.column??0}},Un=class extends Error{constructor(){
super(`no response from ${location.host}`)}};async function k(e,n={}){let t=await Xr(e,n),r=await es(t);ts(t,r)&&!e.startsWith("/v1/")&&await Zr()&&(t=await Xr(
e,n),r=await es(t)),ts(t,r)&&!D.value&&(Xe.value=!0);let o=ns(r)??rs(t,r);if(o&&!(n.keepData&&r.data))throw o;return r}async function Xr(e,n){let t=e.startsWith(
"/v1/")?await Hr():Xt();n.type&&(t["Content-Type"]=n.type);let r=n.method??(n.body===void 0?"GET":"POST");try{let o=await fetch(e,{method:r,headers:t,body:n.body,
signal:n.signal});return Oe.value=!0,o}catch(o){throw n.signal?.aborted?o:(Oe.value=!1,new Un)}}Object.defineProperty(BigInt.prototype,"toJSON",{value(){return JSON.
rawJSON(String(this))}});function oi(e,n,{source:t=""}={}){return typeof n=="number"&&!Number.isSafeInteger(n)&&/^-?\d+$/.test(t)?BigInt(t):n}async function es(e){
let n=await e.text();try{let t=/^\/(query|mutate|graphql)/.test(new URL(e.url).pathname)&&/\d{16}/.test(n);return n===""?{}:JSON.parse(n,t?oi:void 0)}catch{return{
errors:[{message:n.slice(0,1e3)}]}}}function ns(e){let{errors:n}=e??{};return n?.[0]&&new J(n.map(t=>t.message).join(`
`),{...n[0].locations?.[0],...n[0].extensions})}function rs(e,n){if(e.ok)return;let{code:t,message:r}=n??{};return new J(r??`the server returned status ${e.status}`,
{class:t})}function ts(e,n){return(ns(n)??rs(e,n))?.class==="unauthenticated"}var ai=16<<20;async function Z(e,n={}){let t=n.explain?"explain=true":"debug=true&profile=true",r=await k(`/query?${t}&response-size=${ai}${n.timeout?`&query-ti\
meout=${n.timeout}`:""}`,{type:"application/json",body:JSON.stringify({query:e,variables:n.values??{}}),signal:n.signal}),o=r.extensions??{};return{data:r.data??
{},milliseconds:(o.server_latency?.total_ns??0)/1e6,plan:o.profile??o.explain??[],unknownPredicates:o.unknown_predicates??[],warnings:o.warnings??[]}}async function Mt(e,n={}){
let{data:t}=await Z(e,{values:n});return Object.values(t)[0]??[]}async function ss(e,n){let{data:t,extensions:r}=await k("/mutate",{type:e.trimStart().startsWith(
"[")?"application/json":"application/rdf",body:e,signal:n}),o=r?.txn??{},s=o.preds??[];return{startTs:o.start_ts??0,hash:o.hash??"",keys:o.keys??[],preds:s,predicates:[
...new Set(s.map(a=>a.replace(/^\d+-\d+-/,"")))].sort(),edges:r?.metrics?.num_uids?.mutation_cost??0,uids:t.uids??{},warnings:r?.warnings??[]}}async function Qn(e,n){
let t=e.hash?`&hash=${encodeURIComponent(e.hash)}`:"",r=JSON.stringify({keys:e.keys,preds:e.preds});await k(`/commit?startTs=${e.startTs}${t}${n?"":"&abort=true"}`,
{type:"application/json",body:r})}import{computed as os,signal as as}from"../lib/preact.js";var P=as({predicates:[],types:[]}),De=as(!1),B=os(()=>new Map(P.value.predicates.map(e=>[e.predicate,e]))),jt=e=>e.startsWith("dgraph.");async function ke(){let{
data:e}=await k("/query",{type:"application/dql",body:"schema {}"});P.value={predicates:(e.schema??[]).filter(n=>!jt(n.predicate)),types:(e.types??[]).filter(n=>!jt(
n.name))},De.value=!0}function L(e){let[,n,t]=/^(~?)(.*)$/s.exec(e);return/^[\w.-]+$/.test(t)?e:`${n}<${t}>`}var Fe=os(()=>{let e=t=>{let r=t.predicate.split(/[./]/).
at(-1),o=["name","title","label"].indexOf(r);return o>=0?o+(r===t.predicate?0:3):t.unique?6:7};return P.value.predicates.filter(t=>(t.type==="string"||t.type===
"default")&&e(t)<7).sort((t,r)=>e(t)-e(r)).map(t=>t.predicate)});function ye(e){for(let n of Fe.value){let t=Object.keys(e).filter(a=>a===n||a.startsWith(`${n}@`)),
r=[...navigator.languages.map(a=>a.slice(0,2)),"en"],o=t.find(a=>a===n)??t.find(a=>r.some(i=>a.includes(`@${i}`)))??t[0],s=o&&e[o];if(s)return String(Array.isArray(
s)?s[0]:s)}return String(e.uid??"")}async function en(e,n=10,t){let r=e.trim();if(/^0x[0-9a-f]+$/i.test(r))return[{uid:r,label:r,type:"uid"}];let o=Fe.value.slice(0,4).flatMap((l,c)=>ii(l,r).map((d,u)=>`\
q${c}_${u}(func: ${d}, first: ${n}) { uid dgraph.type label: ${pt(l)} }`));if(r===""||o.length===0)return[];let{data:s}=await Z(`{ ${o.join(`
`)} }`,{signal:t}),a=new Map;for(let l of Object.values(s).flat())a.set(String(l.uid),Jn(l));let i=l=>l.label.toLowerCase()===r.toLowerCase()?0:l.label.toLowerCase().
startsWith(r.toLowerCase())?1:2;return[...a.values()].sort((l,c)=>i(l)-i(c)||l.label.localeCompare(c.label)).slice(0,n)}function Jn(e){let n=e.label??ye(e);return{
uid:String(e.uid),label:String(Array.isArray(n)?n[0]:n),type:Vn(e)}}var Vn=e=>String(e["dgraph.type"]?.[0]??""),pt=e=>L(e)+(B.value.get(e)?.lang?"@en:.":"");function qe(){
let e=Fe.value[0];return e?`name: ${pt(e)}`:"uid"}function ii(e,n){let{lang:t,tokenizer:r=[]}=B.value.get(e),o=L(e)+(t?"@.":""),s=JSON.stringify(n),a=r.some(i=>i!==
"trigram")?[`eq(${o}, ${s})`]:[];return r.includes("trigram")&&n.length>=3?[...a,`regexp(${o}, /${n.replace(/[^\p{L}\p{N}\s]/gu,"\\$&")}/i)`]:r.includes("term")?
[...a,`allofterms(${o}, ${s})`]:r.includes("fulltext")?[...a,`alloftext(${o}, ${s})`]:a}function is(e){let n=qe(),t=e.predicates.filter(l=>l.type==="uid"),r=t.findLast(l=>l.count&&l.list)??t[0],o=e.predicates.find(l=>l.type==="datetime"),s=e.predicates.
find(l=>l.tokenizer?.includes("term")),a=[],i=(l,c)=>a.push({title:l,text:`# ${l}
{
${c}
}
`});if(r){let l=L(r.predicate);i(`Which nodes have the most ${r.predicate}?`,`  var(func: has(${l})) { n as count(${l}) }
  most(func: uid(n), orderdesc: val(n), first: 3) {
    ${n}
    count(${l})
    ${l} (first: 20) { ${n} }
  }`)}if(o){let l=L(o.predicate);i(`What has the latest ${o.predicate}?`,`  latest(func: has(${l}), orderdesc: ${l}, first: 10) {
    ${n}
    ${l}
  }`)}if(s){let l=L(s.predicate);i(`Search the words of ${s.predicate}`,`  found(func: anyofterms(${l}${s.lang?"@.":""}, "moon star"), first: 20) {
    ${n}
  }`)}if(a.length===0&&e.predicates[0]){let{predicate:l}=e.predicates[0];a.push({title:`Ten nodes with ${l}`,text:Hn(l)})}return a.slice(0,3)}function Hn(e){let t=B.
value.get(e)?.type==="uid"?`${L(e)} (first: 10) { ${qe()} }`:pt(e),r=Fe.value[0]===e?"uid":qe();return`# Ten nodes with ${e}
{
  nodes(func: has(${L(e)}), first: 10) {
    ${r}
    ${t}
  }
}
`}import{signal as li}from"../lib/preact.js";var ci=500,he=li([]),di=new Promise(e=>{let n=indexedDB.open("dragg",1);n.onupgradeneeded=()=>n.result.createObjectStore(
"queries",{keyPath:"text"}),n.onsuccess=()=>e(n.result),n.onerror=()=>e(void 0)});async function ls(){return(await di)?.transaction("queries","readwrite").objectStore(
"queries")}async function cs(){let e=(await ls())?.getAll();e&&(e.onsuccess=()=>he.value=[...he.value,...e.result].sort((n,t)=>t.at-n.at))}async function Kn(e){
let n=he.value.find(t=>t.text===e.text);await ds({...e,at:Date.now(),saved:n?.saved})}async function tn(e,n,t){let r=he.value.find(o=>o.text===e);await ds({...r??
{text:e,values:n,at:Date.now()},saved:t})}async function ds(e){let n=[e,...he.value.filter(o=>o.text!==e.text)].sort((o,s)=>s.at-o.at),t=n.filter(o=>!o.saved).slice(
ci);he.value=n.filter(o=>!t.includes(o));let r=await ls();r?.put(e);for(let o of t)r?.delete(o.text)}import{h as mt}from"../lib/preact.js";function V(e){let n=["B","kB","MB","GB","TB"],t=0;for(;e>=1e3&&t<n.length-1;t++)e/=1e3;return`${t===0||e>=100?Math.round(e):e.toFixed(1)} ${n[t]}`}function _t(e){
return e<1?"less than a second":e<100?`${Math.round(e)} s`:e<6e3?`${Math.round(e/60)} min`:`${Math.round(e/3600)} h`}function H(e,n){if(!e)return"";let t=new Date(
e),r=((n?Date.parse(n):Date.now())-t.getTime())/1e3,o=t.toLocaleString("sv");return r>86400?o:`${o.slice(11)}, ${_t(Math.max(1,r))} ago`}import{h as R,useEffect as pi,useRef as mi,useState as ms}from"../lib/preact.js";import{signal as ui}from"../lib/preact.js";function us(){let[e,n]=location.hash.slice(1).split("?",2);return{page:e||"query",parameters:new URLSearchParams(n)}}
var se=ui(us());addEventListener("hashchange",()=>se.value=us());function F(e,n={}){location.hash=ps(e,n)}function nn(e,n={}){history.replaceState(null,"",`#${ps(
e,n)}`)}function ps(e,n){let t=new URLSearchParams(n).toString();return t?`${e}?${t}`:e}var fi=["Cluster","Queries","Backups","Feeds","Adapters","Users"],Yn=e=>e instanceof J&&e.class==="denied";function K(e,n=2){let[t,r]=ms({}),[o,s]=ms(""),a=mi({
started:0,running:0,isDenied:!1}).current,i=async()=>{let c=++a.started;a.running++;let d=await e().then(u=>({value:u,error:void 0}),u=>({error:u}));a.running--,
a.isDenied=Yn(d.error),c===a.started&&r(u=>({...u,...d}))};return pi(()=>{i();let c=setInterval(()=>!document.hidden&&!a.isDenied&&a.running===0&&void i(),n*1e3);
return()=>clearInterval(c)},[]),{...t,refusal:o,act:c=>(s(""),c().then(()=>(i(),!0),d=>(s(d.message),!1)))}}function oe({title:e,live:n,children:t}){return R("m\
ain",{class:"cluster"},R("h1",{class:"hidden"},e),R("nav",{class:"views wrap","aria-label":"Operations"},fi.map(r=>R("a",{href:`#${r.toLowerCase()}`,"aria-curre\
nt":se.value.page===r.toLowerCase()?"page":void 0},r==="Cluster"?"Overview":r))),[n.refusal,!Yn(n.error)&&n.error?.message].map(r=>r&&R("p",{class:"panel notice\
 error",role:"alert"},r)),Yn(n.error)?R("p",{class:"panel notice"},e==="Users"?"Only guardians see the users.":"Only operators see the state of the cluster. Log\
 in as a guardian of namespace 0."):t)}function ue({title:e,columns:n,rows:t,empty:r,tools:o,children:s}){return R("section",{class:"panel","aria-label":e},R("d\
iv",{class:"head wrap"},R("h2",null,e),o),t?.length===0&&R("p",{class:"notice dim"},r),t?.[0]&&R("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Lis\
t of ${e}`},R("table",{class:"list"},R("thead",null,R("tr",null,n.map(a=>R("th",null,a)))),R("tbody",null,t.map(a=>R("tr",null,a.map(i=>R("td",null,i))))))),s)}
function je({action:e,fields:n,act:t,change:r}){let o=s=>{t(()=>r(...new FormData(s).values())).then(a=>a&&s.reset())};return R("form",{class:"entry","aria-labe\
l":e,onSubmit:s=>(s.preventDefault(),o(s.currentTarget))},n.map(([s,a])=>{let i={name:s,required:!s.endsWith("?")};return R("label",null,s.replace("?"," (option\
al)"),Array.isArray(a)?R("select",{...i},a.map(l=>R("option",{value:l},l))):s==="Password"?R("input",{...i,type:"password",autocomplete:"new-password"}):R("inpu\
t",{...i,placeholder:a,autocomplete:s==="User"?"username":"off"}))}),R("button",{class:"framed"},e))}var et=({name:e,effect:n,remove:t})=>R("button",{class:"dan\
ger","aria-label":`Remove ${e}`,onClick:()=>confirm(`Remove ${e}? ${n}`)&&t()},"Remove\u2026");var gi=6e4;async function bi(){let e=["name","position","error","time","written"].map(r=>`${r}: adapter.${r}`).join(" "),{data:n}=await Z(`{ adapters(func: has(\
adapter.name)) { ${e} }
    refusals(func: has(adapter.refusal), first: 100) { of: adapter.refusal_of text: adapter.refusal } }`),t=(n.refusals??[]).map(({of:r,text:o})=>{let s=JSON.parse(
String(o));return[String(r),s.table,s.key,`${s.by}: ${s.reason}`,H(s.since)]});return{adapters:n.adapters??[],refusals:t}}function vi({error:e,position:n,written:t=""}){
let r=e||n&&!(Date.now()-Date.parse(t)<gi)&&"stopped";return r?mt("span",{class:"bad"},r):n?"running":"copying"}function fs(){let e=K(bi,5),n=e.value?.adapters.
map(t=>[t.name,vi(t),H(t.time),H(t.written),mt("code",null,t.position)]);return mt(oe,{title:"Adapters",live:e},mt(ue,{title:"Adapters",columns:["Name","State",
"Last change received","Last write","Position"],rows:n,empty:"No adapter that you may see connects another database. Start one with dragg adapter run."}),n?.[0]&&
mt(ue,{title:"Rows that are set aside",columns:["Adapter","Table","Key","Refused by","Since"],rows:e.value.refusals,empty:"None."},mt("p",{class:"notice small d\
im"},"Up to 100 rows. dragg adapter status --json lists all.")))}import{h as g,useState as Ri}from"../lib/preact.js";import{h as Ee,useState as yi}from"../lib/preact.js";var hi=["silent","no_leader","move_failed"],gs=5;function bs({now:e}){let n=K(async()=>(await k("/v1/events")).events,5),[t,r]=yi(!1),o=n.value??[];return Ee("s\
ection",{class:"panel","aria-label":"Events"},Ee("div",{class:"head"},Ee("h2",null,"Recent events"),Ee("span",{class:"fill"}),o.length>gs&&Ee("button",{onClick:()=>r(
!t)},t?"Show fewer":`Show all ${o.length}`)),n.error&&Ee("p",{class:"notice bad"},n.error.message),Ee("ul",{class:"groups events"},o.slice(0,t?void 0:gs).map(s=>Ee(
"li",null,Ee("span",{class:"dim"},H(s.time,e)),Ee("span",{class:hi.includes(s.kind)?"bad":""},s.text)))))}import{h as Xn,useMemo as wi}from"../lib/preact.js";import{h as gt,useEffect as xs,useRef as Zn}from"../lib/preact.js";import{signal as vs}from"../lib/preact.js";var ys="dragg.theme",hs=matchMedia("(prefers-color-scheme: dark)"),tt=vs(localStorage.getItem(ys)??"system"),ft=vs(!1);
function ws(){ft.value=tt.value==="dark"||tt.value==="system"&&hs.matches,document.documentElement.dataset.theme=ft.value?"dark":"light"}tt.subscribe(e=>{localStorage.
setItem(ys,e),ws()});hs.addEventListener("change",ws);var $e=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function ks({title:e,unit:n,colourName:t,times:r,values:o}){let s=Zn(null),a=Zn(void 0),i=Zn([[],[]]);i.current=[r,o.map(c=>isNaN(c)?null:c)],xs(()=>{let c=!0;return import("./charts.js").
then(({createChart:d})=>{!c||!s.current||(a.current=d(s.current,$e(t),$e("dim"),$e("line")),a.current.set(...i.current))}),()=>{c=!1,a.current?.remove(),a.current=
void 0}},[ft.value]),xs(()=>a.current?.set(...i.current),[r]);let l=o.slice(-2).findLast(c=>!isNaN(c));return gt("figure",null,gt("figcaption",null,gt("span",{class:"\
dim"},e)," ",gt("b",null,l===void 0?"\u2013":l<10?l.toFixed(1):Math.round(l))," ",gt("span",{class:"dim"},n)),gt("div",{ref:s,"aria-hidden":"true"}))}var xi=[["Queries","a second","n1",e=>e.queries],["99 % of queries take at most","ms","n2",e=>e.p99_ms||NaN],["Changes","a second","n3",e=>e.changes],["Failed r\
equests","a second","n5",e=>e.failures],["Lag","s","n4",e=>e.lag_ms/1e3],["Processor","% of one","n6",e=>e.processors_used*100],["Memory","MB","n7",e=>e.memory_bytes/
1e6]];function rn({live:e,note:n,isZero:t}){let{times:r,points:o}=wi(()=>{let s=new Map(e.value?.points.map(c=>[Date.parse(c.time)/1e3,c])),a=Math.floor((e.value?
Date.parse(e.value.time):Date.now())/1e4)*10,i=Array.from({length:360},(c,d)=>a-3590+10*d),l=i.slice(Math.min(354,i.findIndex(c=>s.has(c))));return{times:l,points:l.
map(c=>s.get(c))}},[e.value]);return Xn("section",{class:"panel charts","aria-label":"Charts"},xi.slice(t?5:0).map(([s,a,i,l])=>Xn(ks,{title:s,unit:a,colourName:i,
times:r,values:o.map(c=>c?l(c):NaN)})),Xn("p",{class:e.error?"bad":"small dim"},e.error?.message??n))}import{h as At}from"../lib/preact.js";var $s=e=>new Intl.ListFormat("en-GB").format(e.map(String));function Dt(e){let n=e.map(r=>r.group).filter(r=>r>0);return`${[
n.length<e.length&&"the Zeros",n.length>0&&`group${n.length>1?"s":""} ${$s(n)}`].filter(Boolean).join(" and ")} ${e.length===1&&n.length===1?"has":"have"} no ma\
jority`}var er=e=>e.replace(/^./,n=>n.toUpperCase());function ki({group:e,voters:n,unresponsive:t}){let r=e===0?"Zero":"Alpha";if(t.length===1)return`${r} ${t[0]}\
 does not respond: start it again with its directory.`;let o=Math.floor(n/2)+1-(n-t.length),s=o===t.length?"them":`at least ${o===1?"one":o} of them`;return`${r}\
s ${$s(t)} do not respond: start ${s} again with ${o===1?"its directory":"their directories"}.`}function Ss({all:e}){return At("div",{class:"strip outage",role:"\
alert"},At("p",null,At("b",null,er(Dt(e)),".")," ",e[0].group===0?"No transaction can begin or commit; only best-effort reads may work.":`Writes and strong read\
s of ${e.length===1?"its":"their"} predicates fail.`),At("p",null,e.slice(0,3).map(ki).join(" ")," If the nodes run, check the network between them and ",location.
hostname,". Do not remove them or delete their directories. If the directories are lost, use ",At("code",null,"dragg recover")," or restore a backup."))}import{h as G,useMemo as Oi,useState as Fs}from"../lib/preact.js";import{signal as $i}from"../lib/preact.js";var Se=$i([]),we=e=>Se.value.find(n=>n.group===e);function Ts(){let e=0,n=!1,t=async()=>{n=!0;let r=await k("/outages",{signal:AbortSignal.timeout(3e4)}).catch(
o=>{o.name==="TimeoutError"&&(Oe.value=!1)});n=!1,r?.outages&&JSON.stringify(r.outages)!==JSON.stringify(Se.value)&&(Se.value=r.outages)};t(),setInterval(()=>{e++,
!document.hidden&&!n&&(!Oe.value||e%3===0)&&t()},1e3)}var sn=e=>[e.leader&&"leads",e.joining?"receiving the data":e.learner&&"learner",e.draining&&"draining"].filter(Boolean).join(", "),on=e=>e.map(n=>{let t=we(n.group);
return t?{...n,leader:!1,unresponsive:n.learner?n.unresponsive:t.unresponsive.includes(n.id)}:n}),Ie=e=>e.leader===0||we(e.id)!==void 0,tr=()=>k("/v1/nodes"),nr=async()=>(await k(
"/v1/tablets")).tablets;async function Ns(){let e=k("/v1/queries").catch(()=>({queries:[]})),[n,t,r,o,s,a,i]=await Promise.all([tr(),k("/v1/groups"),nr(),k("/v1\
/moves"),k("/v1/operations"),k("/v1/rebalance/plan"),k("/v1/topology")]);return{queries:(await e).queries,nodes:n.nodes,groups:t.groups,tablets:r,moves:o.moves,
operations:s.operations,plan:a,sites:i}}var ne=(e,n,t={})=>k(`/v1/${n}`,{method:e,type:"application/json",body:JSON.stringify(t)}),Ps=(e,n)=>ne("POST",`nodes/${e}\
/${n?"drain":"undrain"}`),Cs=(e,n)=>ne("POST",`groups/${e}/leader`,{node:n}),Os=(e,n)=>ne("POST",`tablets/${encodeURIComponent(e.predicate)}/move`,{group:n,namespace:e.
namespace});function Es(e,n){let t=`tablets/${encodeURIComponent(e.predicate)}/pin`;return n?ne("PUT",t,{group:e.group,namespace:e.namespace}):ne("DELETE",`${t}\
?namespace=${e.namespace}`)}var Ls=e=>ne("POST",`tablets/${encodeURIComponent(e.predicate)}/join`,{namespace:e.namespace}),Rs=e=>ne("DELETE",`nodes/${e.id}?kind\
=${e.kind}`),Ms=e=>ne("DELETE",`moves/${e}`),js=e=>ne("DELETE",`queries/${e}`),_s=()=>ne("POST","rebalance/run"),an=async(e={})=>await ne("POST","nodes",e);import{computed as Si,signal as As}from"../lib/preact.js";var Ft=2,rr=1,bt=As(void 0),Ge=As(!1);async function Ds(){if(Ge.value=!1,!D.value){bt.value=void 0;return}let e="{ getCurrentUser { groups { name rules { predic\
ate permission } } } }",{data:n}=await k("/admin",{type:"application/json",body:JSON.stringify({query:e})}),t=n?.getCurrentUser?.groups??[],r=new Map;for(let o of t.
flatMap(s=>s.rules??[]))r.set(o.predicate,(r.get(o.predicate)??0)|o.permission);Ge.value=t.some(o=>o.name==="guardians"),bt.value=Ge.peek()?void 0:r}function ze(e,n){
return bt.value?(n===void 0?[...bt.value.values()]:[bt.value.get(n)??0,bt.value.get("dgraph.all")??0]).some(r=>(r&e)!==0):!0}var Ti=/^(localhost|.*\.localhost|127\..*|\[::1\])$/.
test(location.hostname),q=Si(()=>we(0)?"The cluster cannot be changed until the Zeros have a majority.":D.value?Ze.value===""?"Only guardians of namespace 0 can\
 change the cluster.":"":Ti||location.protocol==="https:"?"":"Without access control, the cluster can only be changed from the machine of a node.");import{h as sr,useLayoutEffect as Ni,useRef as Pi,useState as Ci}from"../lib/preact.js";function vt({label:e,count:n,height:t,header:r,role:o="table",render:s}){
let a=Pi(null),[i,l]=Ci({top:0,height:600});Ni(()=>{let m=()=>a.current&&l({top:a.current.scrollTop,height:a.current.clientHeight}),p=new ResizeObserver(m);return p.
observe(a.current),()=>p.disconnect()},[]);let c=Math.max(0,Math.floor(i.top/t)-10),d=Math.min(n,Math.ceil((i.top+i.height)/t)+10),u=[];for(let m=c;m<d;m++)u.push(
s(m));return sr("div",{class:"grid",ref:a,role:o,"aria-label":e,"aria-rowcount":o==="table"?n:void 0,tabIndex:0,onScroll:m=>l({top:m.currentTarget.scrollTop,height:m.
currentTarget.clientHeight})},r,sr("div",{role:"presentation",style:{height:`${c*t}px`}}),u,sr("div",{role:"presentation",style:{height:`${Math.max(0,n-d)*t}px`}}))}var Ei=[["predicate","Tablet"],["group","Group"],["bytes","Size"],["load","Requests a second"]];function qs({state:e,act:n}){let[t,r]=Fs(""),[o,s]=Fs("bytes"),a=e.
groups.filter(c=>c.id>0),i=Oi(()=>e.tablets.filter(d=>d.predicate.toLowerCase().includes(t.toLowerCase())&&!jt(d.predicate)).sort((d,u)=>o==="predicate"?d.predicate.
localeCompare(u.predicate):Number(u[o]??0)-Number(d[o]??0)),[e.tablets,t,o]),l=G("div",{role:"row",class:"header tablet"},Ei.map(([c,d])=>G("div",{role:"columnh\
eader",class:c==="bytes"||c==="load"?"number":"","aria-sort":o===c?c==="predicate"?"ascending":"descending":void 0},G("button",{onClick:()=>s(c)},d,o===c&&" \u2193"))));
return G("section",{class:"panel tablets","aria-label":"Tablets"},G("div",{class:"head wrap"},G("h2",null,"Tablets"),G("input",{type:"search","aria-label":"Find\
 a tablet",placeholder:"Find a tablet",value:t,onInput:c=>r(c.currentTarget.value)}),G("span",{class:"dim"},i.length,", without ",e.tablets.filter(c=>jt(c.predicate)).
length," of the system")),G(vt,{label:"Tablets",count:i.length,height:33,header:l,render:c=>G(Li,{key:i[c].predicate,tablet:i[c],groups:a,act:n})}))}function Li({
tablet:e,groups:n,act:t}){let r=n.some(o=>o.id===e.group&&Ie(o));return G("div",{role:"row",class:"tablet"},G("div",{role:"cell"},G("code",null,e.predicate),e.predicate.
includes("@")&&G("button",{"aria-label":`Join ${e.predicate} and the other parts`,disabled:q.value!==""||r,onClick:()=>t(()=>Ls(e))},"Join parts")),G("div",{role:"\
cell"},n.length>1&&!e.moving_to?G("select",{"aria-label":`Group of ${e.predicate}`,disabled:q.value!==""||e.pinned_to===e.group||r,value:e.group,onChange:o=>t(()=>Os(
e,Number(o.currentTarget.value)))},n.map(o=>G("option",{disabled:Ie(o)},o.id))):e.moving_to&&e.moving_to!==e.group?`${e.group} \u2192 ${e.moving_to}`:e.group,(n.
length>1||e.pinned_to>0)&&G("button",{"aria-label":`${e.pinned_to?"Unpin":"Pin"} ${e.predicate}`,title:e.pinned_to?`Pinned to group ${e.pinned_to}`:"Keep it in \
this group",disabled:q.value!=="",onClick:()=>t(()=>Es(e,!e.pinned_to))},e.pinned_to?"Unpin":"Pin")),G("div",{role:"cell",class:"number"},e.bytes===null?"unknow\
n":V(e.bytes)),G("div",{role:"cell",class:"number"},e.load?.toFixed(1)))}var ln=(e="",n="")=>k(`/v1/measurements?${new URLSearchParams({kind:e,node:n})}`),cn=(e,n)=>e?.nodes.find(t=>t.kind===n.kind&&t.id===n.id);function Is(){let e=K(Ns),n=K(ln,5),{act:t}=e,r=e.error||we(0)?void 0:e.value;return g(oe,{title:"Cluster",live:e},q.value&&g("p",{class:"panel notice dim"},q.value),
r&&g(Mi,{state:r,measured:n.value,act:t}),!r&&(e.error||we(0))&&n.value&&g(ji,{measured:n.value}),g(bs,{now:n.value?.time}),g(rn,{live:n,note:"Up to the last ho\
ur of the whole cluster. Lag, processor and memory are those of the node with the highest value."}),r&&r.queries.length>0&&g(qi,{queries:r.queries,act:t}),r&&r.
sites.topology.sites?.length?g(Ii,{sites:r.sites}):null,r&&g(qs,{state:r,act:t}))}function Mi({state:e,measured:n,act:t}){let{groups:r,moves:o,operations:s,plan:a}=e,
i=on(e.nodes),l=Se.value.length>0,c=i.filter(p=>p.unresponsive).length,d=s.filter(p=>p.kind==="drain"&&p.state==="running"),u=s.filter(p=>p.kind==="join"),m=r.length>
2?[...a.notes,...a.waiting]:[];return g("section",{class:"panel","aria-label":"Groups"},g("div",{class:"head wrap"},g("h2",null,c===0?"All nodes respond":g("spa\
n",{class:"bad"},l&&`${er(Dt(Se.value))}: `,c," of ",i.length," nodes ",c===1?"does":"do"," not respond")),g("span",{class:"fill"}),!l&&g(Fi,null),!l&&i.length>
2&&a.moves.length>0&&g("span",{class:"row"},g("span",{class:"dim",title:a.moves.map(p=>`${p.predicate}: ${p.reason}`).join(`
`)},"Planned moves:"," ",a.moves.map(p=>`${p.predicate} \u2192 group ${p.to}`).slice(0,2).join(", "),a.moves.length>2&&" \u2026"),g("button",{class:"framed",disabled:a.
blocked.length>0||q.value!=="",title:a.blocked.join(`
`),onClick:()=>t(()=>_s())},"Rebalance"))),g("ul",{class:"groups"},r.map(p=>g(Ai,{key:p.id,group:p,nodes:i.filter(N=>N.group===p.id),isOnly:r.length<=2,measured:n,
act:t})),o.map(p=>g("li",{class:"row",key:p.id},g("code",null,p.predicate)," ",p.from===p.to?`is joined with its next part in group ${p.to}`:`moves from group ${p.
from} to ${p.to}`,p.step&&`: ${p.step}, ${V(p.bytes)}`,g("button",{disabled:q.value!=="",onClick:()=>t(()=>Ms(p.id))},"Cancel"))),d.map(p=>g("li",{class:"row",key:p.
id},"Node ",p.node," is being drained. ",p.reason)),u.map(p=>g("li",{class:"row",key:p.id},g("code",null,p.predicate)," is being joined: ",p.reason)),m.map(p=>g(
"li",{class:"row small dim",key:p},"Rebalancing: ",p))))}function ji({measured:e}){let n=e.nodes.map(t=>[g("a",{class:"button",href:`#node?kind=${t.kind}&id=${t.
id}`},t.kind," ",t.id),t.version,g("span",{class:Date.parse(e.time)-Date.parse(t.reported_at)>15e3?"bad":""},H(t.reported_at,e.time))]);return g(ue,{title:"Node\
s",columns:["Node","Version","Last report"],rows:n,empty:"No node has reported."})}function _i({tablets:e,bytes:n,unknown_sizes:t=0}){return t===0?V(n):t===e||n===
0?"size unknown":`at least ${V(n)}`}function Ai({group:e,nodes:n,isOnly:t,measured:r,act:o}){return g("li",{class:"group"},g("b",null,e.id===0?"Zeros":`Group ${e.
id}`,Ie(e)&&g("span",{class:"bad"}," has no ",we(e.id)?"majority":"leader")),g("ul",null,n.map(s=>g(Di,{key:s.address,node:s,measured:r,canDrain:s.kind==="alpha"&&
(s.draining||!Ie(e))&&!(t&&n.length===1),canLead:n.length>1&&s.kind==="alpha"&&!Ie(e),canReplace:!Ie(e),act:o}))),e.id>0&&g("span",{class:"dim"},e.tablets," ",e.
tablets===1?"tablet":"tablets",", ",_i(e)))}function Di({node:e,canDrain:n,canLead:t,canReplace:r,measured:o,act:s}){let a=`#node?kind=${e.kind}&id=${e.id}`,i=cn(
o,e);return g("li",{class:"row wrap"},g("i",{class:`dot ${e.unresponsive?"off":""}`}),g("a",{class:"button",href:a},e.kind," ",e.id),g("span",{class:"dim"},sn(e)),
e.unresponsive&&g("span",{class:"bad"},"does not respond",i&&`; last report ${H(i.reported_at,o.time)}`),g("span",{class:"small dim"},e.address,", ",e.version??
"version unknown"),t&&!e.leader&&!e.learner&&!e.unresponsive&&g("button",{disabled:q.value!=="",onClick:()=>s(()=>Cs(e.group,e.id))},"Let lead"),r&&e.unresponsive&&
g("a",{class:"button",href:a},"Replace\u2026"),n&&(!e.unresponsive||e.draining)&&g("button",{disabled:q.value!=="",onClick:()=>s(()=>Ps(e.id,!e.draining))},e.draining?
"End draining":"Drain"))}function Fi(){let[e,n]=Ri("");return e===""?g("button",{class:"framed",onClick:()=>{an().then(t=>n(`${t.command}
# ${t.note}`),t=>n(t.message))}},"Add a node\u2026"):g("code",{class:"command"},e)}function qi({queries:e,act:n}){return g("section",{class:"panel","aria-label":"\
Running queries"},g("div",{class:"head"},g("h2",null,"Running queries")),g("ul",{class:"groups"},e.map(t=>g("li",{class:"row",key:t.id},g("code",{class:"cut",title:t.
text},t.text.replace(/\s+/g," ")),g("span",{class:"fill"}),g("span",{class:"dim"},t.user," ",(t.age_ms/1e3).toFixed(1)," s, ",V(t.memory_bytes)),g("button",{class:"\
danger",onClick:()=>n(()=>js(t.id))},"Cancel")))))}function Ii({sites:e}){return g("section",{class:"panel","aria-label":"Sites"},g("div",{class:"head"},g("h2",
null,"Sites")),g("ul",{class:"groups"},e.topology.sites.filter(n=>!n.removed).map(n=>{let t=e.progress?.find(o=>o.site===n.name),r=t?.received?Math.max(0,Math.round(
(Date.now()-Date.parse(t.received))/1e3)):void 0;return g("li",{class:"row",key:n.id},g("i",{class:`dot ${t?.error?"off":""}`}),g("b",null,n.name),g("span",{class:"\
dim"},n.name===e.site?"this cluster":`${t?.merged.toLocaleString("en")??0} values and edges merged`,r!==void 0&&`, ${r} s behind`,n.leaving&&", leaving"),t?.error&&
g("span",{class:"bad"},t.error))})))}import{h as z,useEffect as el,useState as po}from"../lib/preact.js";import{h as C,useEffect as zs,useRef as Ws,useState as We}from"../lib/preact.js";function yt(e,n,t="text/plain"){let r=document.createElement("a");r.href=URL.createObjectURL(n instanceof Blob?n:new Blob([n],{type:t})),r.download=e,r.click(),
setTimeout(()=>URL.revokeObjectURL(r.href),1e4)}var Gs=2e8;function Bs(e,n,t,r){let o=new Worker("/ui/dist/importer.js",{type:"module"}),s={kind:"start",file:e,...n,isDryRun:t,headers:Xt()};return o.onmessage=
({data:a})=>r(a),o.postMessage(s),()=>o.terminate()}function Us(){let[e,n]=We(),[t,r]=We(!1),[o,s]=We(),a=Ws(null);return ze(Ft)?e&&o?C(zi,{file:e,choices:o,again:()=>(s(
void 0),n(void 0))}):C("div",{class:`import ${t?"over":""}`,onDragOver:i=>(i.preventDefault(),r(!0)),onDragLeave:()=>r(!1),onDrop:i=>(i.preventDefault(),r(!1),n(
i.dataTransfer?.files[0]))},C("p",null,"Drop a file here: CSV, Excel, Parquet, JSON, RDF or GraphML, also compressed or in a ZIP archive."),C("button",{class:"f\
ramed",onClick:()=>a.current?.click()},"Choose a file"),C("input",{ref:a,type:"file",hidden:!0,"aria-label":"File",onChange:i=>n(i.currentTarget.files?.[0])}),e&&
e.size>Gs&&C("p",null,"This file has ",V(e.size),". Load it with the command, which is faster: ",C("code",null,"dragg live -f ",e.name)),e&&e.size<=Gs&&C(Gi,{file:e,
start:s})):C("p",{class:"import dim"},"You may read data, but not change it.")}function Gi({file:e,start:n}){let[t,r]=We(),[o,s]=We(""),[a,i]=We(),l=a?.file===e?
a.column:"";zs(()=>(r(void 0),Bs(e,{type:"",edgeColumn:l},!0,r)),[e,l]);let c=t?.plan,[d="",...u]=c?.file.split(`
`)??[],m=u.length===0&&d.startsWith(`${e.name}: `),p=l||/--edge-column (.+?) names each edge/.exec(c?.notes?.join(`
`)??"")?.[1];return C("div",{class:"chosen"},C("h2",null,e.name,", ",V(e.size)),t?.error&&C("p",{class:"bad"},t.error),!c&&!t?.error&&C("p",{role:"status"},"Che\
cking the file\u2026"),c&&C("p",null,c.records.toLocaleString("en")," records",m&&`, ${d.slice(e.name.length+2)}`,"."),c&&!m&&[d,...u].map(N=>C("p",null,N)),c?.
predicates&&C("p",{class:"dim"},"New predicates. Their types follow from all values; define them in Schema to choose others."),c?.predicates&&C("pre",{class:"mo\
no",tabIndex:0,"aria-label":"New predicates"},c.predicates.join(`
`)),c?.notes?.map(N=>C("p",{class:"warn"},N)),c?.notes?.some(N=>N.includes(" --"))&&C("p",{class:"dim"},"The flags are those of ",C("code",null,"dragg live -f ",
e.name),"."),p&&C("label",{class:"row"},C("input",{type:"checkbox",checked:l!=="",onChange:()=>i({file:e,column:l?"":p})}),"Name each edge by its ",p),u.length===
0&&c?.file.includes(": table ")&&C("label",{class:"row"},"Type of the new nodes ",C("input",{value:o,onInput:N=>s(N.currentTarget.value)})),c&&C("button",{class:"\
run",onClick:()=>n({type:u.length===0?o:"",edgeColumn:l})},"Import"))}function zi({file:e,choices:n,again:t}){let[r,o]=We(),[s,a]=We(!1),i=Ws(Date.now()).current,
l=s||r?.isDone===!0;zs(()=>l?void ke():Bs(e,n,!1,o),[l]);let{facts:c=0,skipped:d=[],notes:u=[],error:m="",counts:p,plan:N}=r??{},b=(Date.now()-i)/1e3,E=p&&N?.records?
(p.loaded+p.skipped)/N.records:0,f=x=>x.toLocaleString("en");return C("div",{class:"import"},C("h2",null,e.name),C("progress",{"aria-label":`Import of ${e.name}`,
value:E}),C("p",{role:"status"},f(c)," ",l?`facts imported in ${b.toFixed(1)} s`:`facts, ${f(Math.round(c/b))} a second`,!l&&E>.05&&`, ${_t(b*(1-E)/E)} left`,".",
s&&" Stopped; the server may have stored some more.",r?.isDone&&!m&&p&&` ${f(p.records)} records read = ${f(p.loaded)} loaded + ${f(p.skipped)} skipped.`),m&&C(
"p",{class:"bad"},m),u.map(x=>C("p",{class:"warn"},x)),d.length>0&&C("p",{class:"warn"},d.length," skipped. The first: ",d[0].reason," ",C("button",{onClick:()=>yt(
"skipped.txt",d.map(x=>`# ${x.reason}
${x.text}
`).join(""))},"Save them")),C("div",{class:"row"},!l&&C("button",{onClick:()=>a(!0)},"Stop"),l&&C("button",{class:"framed",onClick:t},"Import another file")))}import{h as T,useEffect as Hi,useState as zt}from"../lib/preact.js";var Wi=e=>typeof e=="object"&&e!==null&&!Array.isArray(e),dn=e=>typeof e=="number"||typeof e=="bigint";function Be(e){let n=Array.isArray(e)?e:[e];return n.every(
t=>Wi(t)&&!("coordinates"in t))?n:[]}function or(e){let n=new Map,t=(r,o)=>{for(let[s,a]of Object.entries(r)){let i=a===null?[]:Be(a);if(i.length===0)continue;let l=[
...o,s];if(n.set(JSON.stringify(l),l),l.length<20)for(let c of i)t(c,l)}};return t(e,[]),[...n.values()].sort((r,o)=>r.length-o.length)}function Qs(e){let n=or(
e);return n.find(t=>Js(e,t).reduce((r,o)=>r+o.nodes.length,0)>1)??n[0]??[]}function Js(e,n){let t=[{parent:void 0,nodes:[e]}];for(let r of n)t=t.flatMap(({nodes:o})=>o.
map(s=>({parent:s,nodes:s[r]==null?[]:Be(s[r])})));return t}function Vs(e,n,t,r){let o=Js(e,n),s=new Set;for(let d of o.flatMap(u=>u.nodes))for(let u of Object.
keys(d))(u!=="uid"||t)&&s.add(u);let a=[...s],i=n.length>1&&o.filter(d=>d.nodes.length>0).length>1,l=o.flatMap(({parent:d,nodes:u})=>u.map(m=>[...i?[r(d)]:[],...a.
map(p=>Hs(m[p],t))]));return{columns:(i?[n.at(-2),...a]:a).map((d,u)=>({name:d,isNumber:l.some(m=>m[u]!=null)&&l.every(m=>m[u]==null||dn(m[u]))})),rows:l}}function Hs(e,n){
if(e==null||dn(e)||typeof e=="boolean")return e;let r=Be(e).map(o=>{let s=Object.keys(o).filter((l,c,d)=>l!=="uid"||n||d.length===1),[a,...i]=s.map(l=>Hs(o[l],n));
return i.length>0?`${W(a)} (${i.map(W).join("; ")})`:a});return r.length>0?r.length===1?r[0]:r.map(W).join(", "):Array.isArray(e)?e.map(W).join(", "):W(e)}function W(e){
return e==null?"":typeof e=="object"?JSON.stringify(e):String(e).replace(/^(\d{4}-\d\d-\d\d)T00:00:00Z$/,"$1")}function Ks(e,n,t){let r=(o,s)=>{if(o==null||s==null)
return o==null?s==null?0:1:-1;let a=dn(o)&&dn(s)?+(o>s)-+(o<s):String(o).localeCompare(String(s),void 0,{numeric:!0});return t?-a:a};return[...e].sort((o,s)=>r(
o[n],s[n]))}function ar(e){let n=t=>{let r=typeof t=="string"&&/^(\s*[-=+@＝＋－＠]|[\t\r])/.test(t)?`'${t}`:W(t);return/[",;\t\r\n]/.test(r)?`"${r.replaceAll(
'"','""')}"`:r};return[e.columns.map(t=>t.name),...e.rows].map(t=>t.map(n).join(",")).join(`
`)}var qt={nodes:new Map,edges:new Map},Te=e=>e.type||e.edge||"node";function un(e,n,t){return n.startsWith("~")?{from:t,to:e,name:n.slice(1)}:{from:e,to:t,name:n}}
function ir(e,n,t){let r=new Map(e.nodes),o=new Map(e.edges);for(let a of n){let i=r.get(a.uid),l=a.label!==a.uid?a.label:i?.label??a.label;r.set(a.uid,{...a,label:l,
type:a.type||(i?.type??""),edge:i?.edge||a.edge})}let s=new Map;for(let a of o.values())s.set(`${a.from} ${a.to}`,a);for(let a of t){let i=s.get(`${a.to} ${a.from}`);
i&&i.name!==a.name||a.from===a.to||(o.set(`${a.from} ${a.name} ${a.to}`,a),s.set(`${a.from} ${a.to}`,a))}return{nodes:r,edges:o}}function pn(e,n){let t=new Map,
r=[],o=(s,a)=>{let i=String(s.uid??"");if(i){let l=n(s),c=t.get(i),d=s["dgraph.type"]?.[0]??"";t.set(i,{uid:i,label:l===i&&c?c.label:l,type:d||(c?.type??""),edge:c?.
edge||a})}for(let[l,c]of Object.entries(s))for(let d of c===null?[]:Be(c))o(d,l.replace(/^~/,"")),i&&d.uid&&r.push(un(i,l,String(d.uid)))};for(let[s,a]of Object.
entries(e))for(let i of Be(a))o(i,s);return ir(qt,[...t.values()],r)}function Ys(e,n){return{nodes:new Map([...e.nodes].filter(([t])=>t!==n)),edges:new Map([...e.
edges].filter(([,t])=>t.from!==n&&t.to!==n))}}function Zs(e,n,t){let r=new Map;for(let{from:i,to:l}of e.edges.values())for(let c of[i,l])r.set(c,(r.get(c)??0)+1);
let o=[...e.nodes.values()].sort((i,l)=>(r.get(l.uid)??0)-(r.get(i.uid)??0)).slice(0,n),s=new Map(o.map(i=>[i.uid,i])),a=[...e.edges].filter(([,i])=>s.has(i.from)&&
s.has(i.to)).slice(0,t);return{nodes:s,edges:new Map(a)}}function mn(e){let n=new Map;for(let t of e.nodes.values())n.set(Te(t),(n.get(Te(t))??0)+1);return[...n].
sort((t,r)=>r[1]-t[1])}var lr=25,It=()=>`uid dgraph.type ${Fe.value.slice(0,3).map((e,n)=>`label${n}: ${pt(e)}`).join(" ")}`;function nt(e,n=""){let t=e.label0??e.label1??e.label2??ye(
e);return{uid:String(e.uid),label:String(Array.isArray(t)?t[0]:t),type:Vn(e),edge:n.replace(/^~/,"")}}function cr(e){return e.filter(n=>n.type==="uid").flatMap(
n=>n.reverse?[n.predicate,`~${n.predicate}`]:[n.predicate])}async function dr(e){let n=P.value.predicates.filter(l=>l.type!=="password"),t=n.filter(l=>l.type!==
"uid").map(l=>`${L(l.predicate)}${l.lang?"@*":""}`),r=cr(n),o=r.map((l,c)=>`e${c}: count(${L(l)})`),[s]=await Mt(`{ node(func: uid(${e})) { uid dgraph.type ${[...t,
...o].join(`
`)} } }`),a=s??{uid:e},i=l=>l!=="uid"&&l!=="dgraph.type"&&!/^e\d+$/.test(l);return{node:{...nt(a),label:Jn(a).label},types:a["dgraph.type"]??[],values:Object.entries(
a).filter(([l])=>i(l)),edges:r.flatMap((l,c)=>Number(a[`e${c}`]??0)>0?[[l,Number(a[`e${c}`])]]:[])}}async function to(e,n,t=0){if(n.length===0)return{nodes:[],edges:[]};
let r=n.map((a,i)=>`e${i}: ${L(a)} (first: ${lr}, offset: ${t}) { ${It()} }`),[o]=await Mt(`{ node(func: uid(${e})) { ${r.join(`
`)} } }`),s=n.flatMap((a,i)=>[o?.[`e${i}`]??[]].flat().map(l=>({name:a,node:l})));return{nodes:s.map(({name:a,node:i})=>nt(i,a)),edges:s.map(({name:a,node:i})=>un(
e,a,String(i.uid)))}}async function fn(e){return(await Mt(`{ nodes(func: uid(${e.join(", ")})) { ${It()} } }`)).map(t=>nt(t))}var Bi=200,Xs=12;function eo(e,n,t,r){
let o=cr(P.value.predicates).map(L).join(`
    `);return`{
  path as shortest(from: ${e}, to: ${n}, numpaths: ${t}, depth: ${r}) {
    ${o}
  }
  nodes(func: uid(path)) { ${qe()} }
}`}async function no(e,n){let t=(await Z(eo(e,n,1,Xs))).data._path_?.[0],r=Number(t?._weight_??Xs),o=eo(e,n,Bi,r);if(!t)return{nodes:[],edges:[],text:o};let s=((await Z(
o)).data._path_??[]).flatMap(Ui),a=[...new Set(s.flatMap(i=>[i.from,i.to]))];return{nodes:await fn(a),edges:s,text:o}}function Ui(e){let n=[];for(let t=e;t;){let r=Object.
entries(t).find(([,o])=>typeof o=="object"&&o!==null);if(!r)break;n.push(un(String(t.uid),r[0],String(r[1].uid))),t=r[1]}return n}async function ro(){let e=P.value.
types.map(r=>r.name);if(e.length===0)return[];let{data:n}=await Z(`{ ${e.map((r,o)=>`t${o}(func: type(${L(r)})) { count(uid) }`).join(`
`)} }`);return e.map((r,o)=>[r,Number(n[`t${o}`]?.[0]?.count??0)]).filter(([,r])=>r>0).sort((r,o)=>o[1]-r[1])}async function so(e){let n=cr(P.value.predicates).
slice(0,20),t=n.map((a,i)=>`c${i} as count(${L(a)})`).join(`
`),r=n.map((a,i)=>`c${i}`).join(" + "),o=n.length>0?"orderdesc: val(n), ":"";return(await Mt(`{
  ${n.length>0?`var(func: type(${L(e)})) { ${t} n as math(${r}) }`:""}
  nodes(func: ${n.length>0?"uid(n)":`type(${L(e)})`}, ${o}first: 12) { ${It()} }
}`)).map(a=>({uid:String(a.uid),label:nt(a).label,type:e}))}var oo=e=>({uid:"_:new",startTs:0,types:e?[e]:[],values:{},edges:{}}),ht=e=>e.replace(/@[\w-]*$/,""),Qi=200;async function Gt(e){let n=P.value.predicates.filter(
a=>a.type!=="password"),t=n.map((a,i)=>a.type==="uid"?`e${i}: ${L(a.predicate)} (first: ${Qi}) { ${It()} }`:L(a.predicate)+(a.lang?"@*":"")),{data:r,extensions:o}=await k(
"/query",{type:"application/dql",body:`{ node(func: uid(${e})) { dgraph.type ${t.join(`
`)} } }`}),s={uid:e,startTs:o.txn.start_ts,types:[],values:{},edges:{}};for(let[a,i]of Object.entries(r.node[0]??{})){let l=/^e(\d+)$/.exec(a);a==="dgraph.type"?
s.types=i:l?s.edges[n[Number(l[1])].predicate]=[i].flat().map(c=>({uid:String(c.uid),label:nt(c).label,type:nt(c).type})):s.values[a]=[i].flat().map(c=>typeof c==
"object"?JSON.stringify(c):String(c))}return s}function ao(e){let n=new Set([...Object.keys(e.values).map(ht),...Object.keys(e.edges)]);for(let t of P.value.types)
if(e.types.includes(t.name))for(let{name:r}of t.fields)n.add(r);return[...n].flatMap(t=>B.value.get(t)??[]).sort((t,r)=>+(t.type==="uid")-+(r.type==="uid"))}function pr(e,n){
let t=n.uid.startsWith("_:")?n.uid:`<${n.uid}>`,r=[],o=[];for(let s of new Set([...Object.keys(e.values),...Object.keys(n.values)])){let[a,i]=[e.values[s]??[],(n.
values[s]??[]).filter(u=>u!=="")],l=ht(s),c=s.slice(l.length),d=B.value.get(l)?.list;if(d)for(let u of a)i.includes(u)||r.push(`${t} <${l}> ${JSON.stringify(u)}\
 .`);!d&&a.length>0&&i.length===0&&r.push(`${t} <${s}> * .`);for(let u of i)a.includes(u)||o.push(`${t} <${l}> ${JSON.stringify(u)}${c} .`)}for(let s of new Set(
[...Object.keys(e.edges),...Object.keys(n.edges)])){let[a,i]=[e.edges[s]??[],n.edges[s]??[]].map(l=>l.map(c=>c.uid));for(let l of a)i.includes(l)||r.push(`${t} \
<${s}> <${l}> .`);for(let l of i)a.includes(l)||o.push(`${t} <${s}> <${l}> .`)}for(let s of n.types)(!e.types.includes(s)||n.uid.startsWith("_:"))&&o.push(`${t}\
 <dgraph.type> ${JSON.stringify(s)} .`);for(let s of e.types)n.types.includes(s)||r.push(`${t} <dgraph.type> ${JSON.stringify(s)} .`);return{remove:r,set:o}}function io(e,n,t){
let r={...t,values:{},edges:{},types:ur(!0,String,e.types,n.types,t.types)};for(let o of Object.keys({...t.values,...n.values})){let s=B.value.get(ht(o))?.list===
!0;r.values[o]=ur(s,String,e.values[o],n.values[o],t.values[o])}for(let o of Object.keys({...t.edges,...n.edges})){let s=B.value.get(o)?.list===!0;r.edges[o]=ur(
s,a=>a.uid,e.edges[o],n.edges[o],t.edges[o])}return r}function ur(e,n,t=[],r=[],o=[]){let[s,a]=[new Set(t.map(n)),new Set(r.map(n))],i=r.filter(d=>!s.has(n(d)));
if(!e&&i.length>0)return i;let l=new Set(i.map(n));return[...o.filter(d=>!l.has(n(d))&&(a.has(n(d))||!s.has(n(d)))),...i]}async function lo(e,n){let{remove:t,set:r}=pr(
e,n),o=e.startTs>0?`&startTs=${e.startTs}`:"",{data:s}=await k(`/mutate?commitNow=true${o}`,{type:"application/rdf",body:`{ delete {
${t.join(`
`)}
} set {
${r.join(`
`)}
} }`});return s.uids.new??n.uid}async function co(e){let n=[...Object.keys(e.values).map(ht),...Object.keys(e.edges),"dgraph.type"].map(t=>`<${e.uid}> <${t}> * \
.`);await k("/mutate?commitNow=true",{type:"application/rdf",body:`{ delete {
${[...new Set(n)].join(`
`)}
} }`})}import{h as rt,useEffect as Ji,useId as Vi,useState as mr}from"../lib/preact.js";function wt({label:e,choose:n}){let t=Vi(),[r,o]=mr(""),[s,a]=mr(),[i,l]=mr(0);Ji(()=>{if(r.trim()===""){a(void 0);return}let u=new AbortController,m=setTimeout(
()=>{en(r,10,u.signal).then(p=>{u.signal.aborted||(a(p),l(0))},()=>{})},60);return()=>{clearTimeout(m),u.abort()}},[r]);let c=u=>{u&&(o(""),n(u))},d=u=>{let m=s?.
length??0;if(u.key==="ArrowDown"||u.key==="ArrowUp")l((i+(u.key==="ArrowDown"?1:-1)+m)%Math.max(1,m));else if(u.key==="Enter")c(s?.[i]);else if(u.key==="Escape")
o("");else return;u.preventDefault()};return rt("div",{class:"search"},rt("input",{type:"text",role:"combobox","aria-label":e,placeholder:`${e}\u2026`,"aria-exp\
anded":s!==void 0,"aria-controls":t,"aria-activedescendant":s?.length?`${t}-${i}`:void 0,value:r,onInput:u=>o(u.currentTarget.value),onKeyDown:d}),rt("ul",{id:t,
role:"listbox","aria-label":"Nodes",hidden:s===void 0},s?.map((u,m)=>rt("li",{id:`${t}-${m}`,role:"option","aria-selected":m===i,onClick:()=>c(u)},rt("span",{class:"\
cut"},u.label)," ",rt("span",{class:"dim"},u.type||u.uid))),s?.length===0&&rt("li",{role:"option","aria-selected":"false",class:"dim"},"No name contains \u201C",
r,"\u201D")))}function uo({initial:e,saved:n,deleted:t}){let[r,o]=zt(e),[s,a]=zt(e),[i,l]=zt({}),[c,d]=zt(""),[u,m]=zt([]);Hi(()=>{o(e),a(e),l({})},[e]);let{remove:p,set:N}=pr(
r,s),b=new Set([...p,...N].map(h=>h.split(" ")[1])).size,E=[...new Set([...ao(s),...P.value.predicates.filter(h=>u.includes(h.predicate))])],f=P.value.predicates.
filter(h=>!E.includes(h)&&h.type!=="password"),x=async()=>{d("");try{let h=await lo(r,s);l({}),n(h)}catch(h){if(!(h instanceof J&&["aborted","conflict"].includes(
h.class))||s.uid==="_:new"){d(h.message);return}let He=await Gt(s.uid),Ba=Object.keys({...r.values,...He.values}).filter(Pt=>String(r.values[Pt])!==String(He.values[Pt]));
l(Object.fromEntries(Ba.map(Pt=>[Pt,He.values[Pt]??[]]))),o(He),a(io(r,s,He)),d("Someone else has changed this node. Check the marked values, and save again.")}},
S=(h,te)=>a({...s,values:{...s.values,[h]:te}}),Ae=(h,te)=>a({...s,edges:{...s.edges,[h]:te}}),Fn=()=>{co(r).then(t,h=>d(h.message))};return T("form",{class:"no\
de-form",onSubmit:h=>(h.preventDefault(),void x())},T("div",{class:"scroll fields"},T("label",null,T("span",null,"type"),T("input",{value:s.types.join(" "),list:"\
types",onChange:h=>a({...s,types:h.currentTarget.value.split(/\s+/).filter(Boolean)})})),T("datalist",{id:"types"},P.value.types.map(h=>T("option",null,h.name))),
E.map(h=>h.type==="uid"?T(Xi,{key:h.predicate,name:h.predicate,nodes:s.edges[h.predicate]??[],isList:h.list===!0,change:te=>Ae(h.predicate,te)}):Ki(h,s).map(te=>T(
Yi,{key:te,field:te,predicate:h,values:s.values[te]??[],theirs:i[te],change:He=>S(te,He)}))),f.length>0&&T("select",{"aria-label":"Add a field",value:"",onChange:h=>m(
[...u,h.currentTarget.value])},T("option",{value:""},"Add a field\u2026"),f.map(h=>T("option",null,h.predicate)))),c&&T("p",{class:"notice bad",role:"alert"},c),
T("div",{class:"bar"},T("button",{class:"run",disabled:b===0},"Save",b>0&&` ${b} ${b===1?"change":"changes"}`),T("button",{type:"button",disabled:b===0,onClick:()=>a(
r)},"Undo"),T("span",{class:"fill"}),s.uid!=="_:new"&&T("button",{type:"button",class:"danger",onClick:()=>confirm(`Delete all values and edges of ${s.uid}?`)&&
Fn()},"Delete\u2026")))}function Ki(e,n){let t=Object.keys(n.values).filter(r=>ht(r)===e.predicate);return t.length>0?t:[e.lang?`${e.predicate}@en`:e.predicate]}
function Yi({field:e,predicate:n,values:t,theirs:r,change:o}){let s=!ze(Ft,n.predicate),a=s?`You may read ${n.predicate}, but not change it.`:void 0,i=(d,u)=>T(
Zi,{label:u,type:n.type,isFixed:s,value:t[d]??"",change:m=>o(Object.assign([...t],{[d]:m}))}),l=T("span",null,e," ",T("i",{class:"small dim"},n.type)),c=r&&T("e\
m",{class:"warn"},"Now: ",r.join(", ")||"deleted");return n.list?T("div",{class:"edges",role:"group","aria-label":e,title:a},l,T("ul",null,[...t,""].map((d,u)=>T(
"li",{key:u},i(u,u<t.length?`${e} ${u+1}`:`Add to ${e}`)))),c):T("label",{title:a},l,i(0),c)}function Zi({label:e,type:n,isFixed:t,value:r,change:o}){return n===
"bool"?T("select",{disabled:t,value:r,onChange:s=>o(s.currentTarget.value)},T("option",{value:""},"\u2013"),T("option",null,"true"),T("option",null,"false")):n===
"string"||n==="default"?T("textarea",{"aria-label":e,disabled:t,rows:Math.min(6,r.split(`
`).length),value:r,onInput:s=>o(s.currentTarget.value)}):T("input",{"aria-label":e,disabled:t,value:W(r),inputMode:["int","float","bigfloat"].includes(n)?"decim\
al":void 0,onInput:s=>o(s.currentTarget.value)})}function Xi({name:e,nodes:n,isList:t,change:r}){let o=!ze(Ft,e);return T("div",{class:"edges",role:"group","ari\
a-label":e},T("span",null,e),T("ul",null,n.map(s=>T("li",{key:s.uid},T("a",{href:`#data?node=${s.uid}`},s.label),T("button",{type:"button",disabled:o,"aria-labe\
l":`Remove ${s.label}`,onClick:()=>r(n.filter(a=>a!==s))},"\xD7"))),!o&&T("li",null,T(wt,{label:`Add to ${e}`,choose:s=>r(t?[...n.filter(a=>a.uid!==s.uid),s]:[s])}))))}function mo(){let e=se.value.parameters.get("node"),n=se.value.parameters.get("type"),[t,r]=po(),[o,s]=po("");el(()=>{e&&De.value?Gt(e).then(r,i=>s(i.message)):
r(n===null?void 0:oo(n))},[e,n,De.value]);let a=i=>{s(`Saved ${i}.`),i===e?Gt(i).then(r):F("data",{node:i})};return z("main",{class:"data"},z("section",{class:"\
panel","aria-label":"Edit"},z("div",{class:"head"},z("h1",{class:"cut"},t?e?ye({...t.values,uid:e}):"New node":"Edit a node"),z(wt,{label:"Find a node",choose:i=>(s(
""),F("data",{node:i.uid}))}),z("span",{class:"fill"}),e&&z("a",{href:`#explore?node=${e}`},"Explore"),z("select",{"aria-label":"New node",value:"",onChange:i=>F(
"data",{type:i.currentTarget.value==="-"?"":i.currentTarget.value})},z("option",{value:""},"New node\u2026"),P.value.types.map(i=>z("option",null,i.name)),z("op\
tion",{value:"-"},"without a type"))),o&&z("p",{class:"notice",role:"status"},o),t?z(uo,{initial:t,saved:a,deleted:()=>(s(`Deleted ${e}.`),F("data"))}):z("div",
{class:"empty"},z("h2",null,"Change values and edges"),z("p",{class:"dim"},"Find a node by its name or uid, or add a new one. Nothing is saved until you say so."))),
z("section",{class:"panel","aria-label":"Import"},z("div",{class:"head"},z("h2",null,"Import")),z(Us,null)))}import{h as M,useEffect as vr,useState as To}from"../lib/preact.js";import{signal as Wt}from"../lib/preact.js";import{signal as tl}from"../lib/preact.js";var ae=tl(void 0);var xt=class{graph=Wt(qt);selected=Wt([]);details=Wt(void 0);crumbs=Wt([]);notice=Wt("");connection="";walks=[];roots=[];offsets=new Map;constructor(n=qt){this.
graph.value=n}async complete(){let n=[...this.graph.value.nodes.values()].filter(t=>!t.type||t.label===t.uid).map(t=>t.uid);n.length>0&&n.length<=5e3&&this.add(
await fn(n),[])}add(n,t){this.graph.value=ir(this.graph.value,n,t)}async show(n){this.graph.value.nodes.has(n)||(this.roots.push(n),this.add(await fn([n]),[])),
await this.select(n)}async select(n){this.notice.value="";let t=this.selected.value.filter(s=>s!==n&&this.graph.value.nodes.has(s)).slice(-1);this.selected.value=
n?[...t,n]:[];let r=n&&this.graph.value.nodes.get(n);if(!r){this.details.value=void 0;return}this.crumbs.value=[...this.crumbs.value.filter(s=>s.uid!==n),r].slice(
-8);let o=await dr(n);this.selected.value.at(-1)===n&&(this.details.value=o),ae.value={kind:"selected",subject:r.label}}async expand(n,t){let r=this.details.value?.
node.uid===n?this.details.value:await dr(n),o=t?[t]:r.edges.map(([l])=>l),s=t?this.offsets.get(`${n} ${t}`)??0:0,{nodes:a,edges:i}=await to(n,o,s);for(let l of o)
this.walks.some(c=>c.uid===n&&c.edge===l)||this.walks.push({uid:n,edge:l}),this.offsets.set(`${n} ${l}`,s+lr);this.add(a,i),this.connection="",ae.value={kind:"e\
xpanded",subject:this.graph.value.nodes.get(n)?.label??n}}shown=(n,t)=>this.offsets.get(`${n} ${t}`)??0;hide(n){this.graph.value=Ys(this.graph.value,n),this.select()}async connect(){
let[n,t]=this.selected.value,{nodes:r,edges:o,text:s}=await no(n,t);this.add(r,o);let a=c=>this.graph.value.nodes.get(c)?.label??c;this.selected.value=[n,t],ae.
value={kind:"connected",subject:`${a(n)}, ${a(t)}`};let i=r.filter(c=>c.uid!==n&&c.uid!==t);this.connection=`# How are ${a(n)} and ${a(t)} connected?
${s}
`;let l=`${a(n)} and ${a(t)}`;this.notice.value=o.length===0?`No path connects ${l}.`:i.length===0?`${l} are neighbours: ${o.map(c=>c.name).join(", ")}.`:`${l} \
are connected through ${nl(i)}.`}clear(){[this.walks,this.roots]=[[],[]],this.offsets.clear(),this.connection="",[this.graph.value,this.crumbs.value]=[qt,[]],this.
select()}queryText(){if(this.connection)return this.connection;let n=(r,o,s)=>{let a="  ".repeat(o),i=[`${a}${qe()}`];for(let{edge:l}of this.walks.filter(c=>c.uid===
r)){let c=this.neighbours(r,l).find(d=>!s.includes(d)&&this.walks.some(u=>u.uid===d));i.push(`${a}${L(l)} {
${n(c??"",o+1,[...s,r])}
${a}}`)}return i.join(`
`)},t=this.roots.length>0?this.roots:this.selected.value;return`# Explored from ${t.map(r=>this.graph.value.nodes.get(r)?.label??r).join(", ")}
{
${t.map((r,o)=>`  node${o||""}(func: uid(${r})) {
${n(r,2,[])}
  }`).join(`
`)}
}
`}neighbours(n,t){let r=t.startsWith("~"),o=t.replace(/^~/,"");return[...this.graph.value.edges.values()].flatMap(s=>{let[a,i]=r?[s.to,s.from]:[s.from,s.to];return s.
name===o&&a===n?[i]:[]})}};function nl(e){let n=new Map;for(let t of e)n.set(Te(t),[...n.get(Te(t))??[],t.label]);return[...n].sort((t,r)=>t[1].length-r[1].length).
map(([t,r])=>`${t}: ${r.sort().slice(0,5).join(", ")}${r.length>5?` and ${r.length-5} more`:""}`).join("; ")}import{signal as rl}from"../lib/preact.js";var ie=rl(void 0);import{h as Ne,useEffect as gn,useLayoutEffect as ol,useMemo as yo,useRef as bn,useState as al}from"../lib/preact.js";var go="dragg.colours";var st=new Map(JSON.parse(localStorage.getItem(go)??"[]"));function fo(e){let n=Array.from({length:8},(t,r)=>e.filter(o=>o===r).length);return n.indexOf(Math.min(
...n))}function bo(e,n,t){let r=st.size;for(let s of e)n.has(s)&&!st.has(s)&&st.set(s,fo([...st.values()]));st.size>r&&localStorage.setItem(go,JSON.stringify([...st].
slice(-1e3)));let o=new Map(e.filter(s=>n.has(s)).map(s=>[s,st.get(s)]));for(let s of e.filter(a=>!n.has(a))){let[a,i]=[[...o.values()],t.get(s)];o.set(s,i!==void 0&&
!a.includes(i)?i:fo([...a,...t.values()]))}return o}function vo(e,n){let t=new Map,r=s=>{let{left:a,top:i}=e.getBoundingClientRect();return{x:s.clientX-a,y:s.clientY-i}};e.addEventListener("pointerdown",s=>{e.setPointerCapture(
s.pointerId),t.set(s.pointerId,r(s)),n({kind:"move",...r(s)}),n(t.size===1?{kind:"down",...r(s)}:{kind:"release"})}),e.addEventListener("pointermove",s=>{let a=[
...t.values()];t.has(s.pointerId)&&t.set(s.pointerId,r(s));let[i,l]=t.values();if(!i||!l){n({kind:"move",...r(s)});return}let c=Math.hypot(i.x-l.x,i.y-l.y),d=Math.
hypot(a[0].x-a[1].x,a[0].y-a[1].y);n({kind:"wheel",x:(i.x+l.x)/2,y:(i.y+l.y)/2,factor:c/Math.max(d,1)})});let o=s=>{t.delete(s.pointerId)&&t.size===0&&n({kind:"\
up",...r(s)})};e.addEventListener("pointerup",o),e.addEventListener("pointercancel",o),e.addEventListener("wheel",s=>{s.preventDefault(),n({kind:"wheel",...r(s),
factor:Math.exp(-s.deltaY/(s.ctrlKey?100:400))})})}var il={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function kt({graph:e,selected:n,select:t,expand:r,hide:o,panel:s}){let a=bn(null),i=bn(
void 0),l=bn({select:t});l.current={select:t};let[c,d]=al(new Set),u=yo(()=>mn(e),[e]),m=bn(new Map);m.current=yo(()=>{let f=new Set([...e.nodes.values()].map(x=>x.
type));return bo(u.map(([x])=>x),f,m.current)},[e]),ol(()=>{ie.value==="graph"&&(ie.value=void 0,a.current.querySelector(".twin").focus())},[ie.value]);let p=(f,x=[])=>i.
current?.postMessage(f,x);gn(()=>{let f=document.createElement("canvas");f.setAttribute("aria-hidden","true"),a.current.prepend(f);let x=new Worker("/ui/dist/wo\
rker.js",{type:"module"});i.current=x;let S=f.transferControlToOffscreen();p({kind:"canvas",canvas:S,font:new URL("/ui/lib/inter.woff2",location.href).href},[S]),
x.onmessage=({data:h})=>{h.kind==="picked"?l.current.select(h.id,h.again):h.kind==="pointing"?f.style.cursor=h.id?"pointer":"":a.current?.dispatchEvent(new CustomEvent(
"report",{detail:h}))},vo(f,p);let Ae=new ResizeObserver(()=>{if(!a.current)return;let{clientWidth:h,clientHeight:te}=a.current;h===0||te===0||(p({kind:"panels",
...ho(a.current,h)}),p({kind:"size",width:h,height:te,ratio:devicePixelRatio}))});Ae.observe(a.current);let Fn=()=>p({kind:"report"});return a.current.addEventListener(
"askreport",Fn),()=>{Ae.disconnect(),x.terminate(),f.remove()}},[]),gn(()=>{let f=Array.from({length:8},(x,S)=>$e(`n${S+1}`));p({kind:"colours",colours:{panel:$e(
"panel"),ink:$e("ink"),dim:$e("dim"),edge:$e("edge"),go:$e("go"),groups:f}})},[ft.value]),gn(()=>{let f=[...e.nodes.values()].filter(S=>!c.has(Te(S))),x=new Set(
f.map(S=>S.uid));p({kind:"graph",nodes:f.map(S=>({id:S.uid,label:S.label,group:m.current.get(Te(S))})),edges:[...e.edges.values()].filter(S=>x.has(S.from)&&x.has(
S.to))})},[e,c]),gn(()=>{p({kind:"select",ids:n}),p({kind:"panels",...ho(a.current,a.current.clientWidth)})},[n.join()]);let N=n.at(-1),b=f=>{if(f.target!==f.currentTarget||
f.ctrlKey||f.metaKey||f.altKey)return;let x=il[f.key],S=f.key.toLowerCase();if(x)p({kind:"walk",x:x[0],y:x[1]});else if((S==="enter"||S==="e")&&N)r(N);else if(S===
"h"&&N)o?.(N);else if(S==="escape")t(void 0,!1);else if(S==="+"||S==="-")p({kind:"zoom",factor:S==="+"?1.3:1/1.3});else if(S==="f")p({kind:"fit"});else return;f.
preventDefault()},E=f=>{let x=new Set(c);x.delete(f)||x.add(f),d(x)};return Ne("div",{class:"graph",ref:a},Ne("div",{class:"twin",role:"listbox",tabIndex:0,"ari\
a-label":`Graph of ${e.nodes.size} nodes and ${e.edges.size} edges. Arrows follow edges, ${o?"E expands, H hides":"E edits"}.`,"aria-activedescendant":N&&`node-${N}`,
onKeyDown:b},[...e.nodes.values()].filter((f,x)=>x<100||f.uid===N).map(f=>Ne("span",{role:"option",id:`node-${f.uid}`,key:f.uid,"aria-selected":f.uid===N},f.label,
", ",Te(f)))),Ne("div",{class:"legend"},u.slice(0,10).map(([f,x])=>Ne("button",{"aria-pressed":!c.has(f),onClick:()=>E(f)},Ne("i",{class:"dot",style:{background:`\
var(--n${m.current.get(f)+1})`}}),f," ",Ne("span",null,x.toLocaleString("en"))))),Ne("div",{class:"zoom"},Ne("button",{"aria-label":"Zoom out",onClick:()=>p({kind:"\
zoom",factor:1/1.3})},"\u2212"),Ne("button",{onClick:()=>p({kind:"fit"})},"Fit"),Ne("button",{"aria-label":"Zoom in",onClick:()=>p({kind:"zoom",factor:1.3})},"+")),
s)}function ho(e,n){let{left:t,top:r}=e.getBoundingClientRect(),o=[...e.querySelectorAll(".legend, .zoom, .node")].map(s=>{let a=s.getBoundingClientRect();return{
left:a.left-t-8,right:a.right-t+8,top:a.top-r-8,bottom:a.bottom-r+8}});return{boxes:o,reserved:n<600?o:[...o,{left:n-286,right:n,top:0,bottom:290}]}}import{h as I}from"../lib/preact.js";function vn({exploration:e}){let n=e.selected.value.at(-1),t=n?e.graph.value.nodes.get(n):void 0;if(!t)return null;let r=e.details.value?.node.uid===n?e.details.
value:void 0,o=e.selected.value.length>1?e.graph.value.nodes.get(e.selected.value[0]):void 0,s=a=>{a.catch(i=>e.notice.value=i.message)};return I("aside",{class:"\
node","aria-label":"Selected node"},I("header",null,I("h2",{class:"cut",title:t.label},t.label),I("button",{"aria-label":"Close",onClick:()=>s(e.select())},"\xD7")),
I("p",{class:"dim"},r?.types.join(", ")||Te(t)," ",I("code",null,t.uid)),I("dl",null,r?.values.filter(([,a])=>W(a)!==t.label).map(([a,i])=>I("div",null,I("dt",null,
a),I("dd",{title:W(i)},Array.isArray(i)?i.map(W).join(", "):W(i))))),I("ul",null,r?.edges.map(([a,i])=>{let l=e.shown(t.uid,a);return I("li",null,I("button",{class:"\
mono",disabled:l>=i,onClick:()=>s(e.expand(t.uid,a))},a),I("span",null,l>0&&l<i?`${l} of ${i}`:i.toLocaleString("en")))})),o&&I("button",{class:"framed",onClick:()=>s(
e.connect())},"How is it connected to ",o.label,"?"),I("footer",null,I("button",{onClick:()=>s(e.expand(t.uid))},"Expand ",I("kbd",null,"E")),I("button",{onClick:()=>e.
hide(t.uid)},"Hide ",I("kbd",null,"H")),I("button",{onClick:()=>F("data",{node:t.uid})},"Edit")))}import{computed as xo,signal as fr}from"../lib/preact.js";var yn="dragg.queries",wo=JSON.parse(localStorage.getItem(yn)??"[]"),U=fr(wo.length>0?wo:[{id:1,text:"",values:{}}]),Ue=fr(Number(sessionStorage.getItem(yn))||U.
value[0].id),X=xo(()=>U.value.find(e=>e.id===Ue.value)??U.value[0]),Pe=fr({}),pe=xo(()=>Pe.value[X.value.id]??{text:""});U.subscribe(e=>localStorage.setItem(yn,
JSON.stringify(e)));Ue.subscribe(e=>sessionStorage.setItem(yn,String(e)));function hn(e){let{id:n}=X.value;U.value=U.value.map(t=>t.id===n?{...t,...e}:t)}function me(e,n={}){
let t=U.value.find(o=>o.text===e)??(e?U.value.find(o=>o.text.trim()===""):void 0);if(t){Ue.value=t.id,hn({text:e,values:n});return}let r=1+Math.max(...U.value.map(
o=>o.id));U.value=[...U.value,{id:r,text:e,values:n}],Ue.value=r}function ko(e){Pe.value[e]?.abort?.abort();let n=U.value.filter(r=>r.id!==e),t=U.value.findIndex(
r=>r.id===e);U.value=n.length>0?n:[{id:e+1,text:"",values:{}}],Ue.value===e&&(Ue.value=(U.value[t]??U.value.at(-1)).id)}var gr=e=>Me(e.text);async function _e(e=!1){
let{id:n,text:t}=X.value;if(t.trim()==="")return;let r=ll(X.value),o=new AbortController,s=Pe.value[n];s?.abort?.abort();let a=i=>{Pe.value[n]?.abort===o&&(Pe.value=
{...Pe.value,[n]:{...Pe.value[n],abort:void 0,started:void 0,...i}})};s?.pending&&Qn(s.pending,!1).catch(()=>{}),Pe.value={...Pe.value,[n]:{text:t,result:s?.result,
plan:s?.plan,started:Date.now(),abort:o}};try{if(Lt(t))a({pending:await ss(t,o.signal)});else if(e)a({plan:(await Z(t,{values:r,explain:e,signal:o.signal})).plan});else{
let i=await Z(t,{values:r,signal:o.signal});a({result:i,plan:i.plan}),Kn({text:t,values:r,milliseconds:i.milliseconds})}}catch(i){if(o.signal.aborted){a({});return}
a({error:i}),Kn({text:t,values:r,error:i.message})}}async function br(e){let{id:n}=X.value,{pending:t,...r}=pe.value;if(!t)return;let o=s=>Pe.value={...Pe.value,
[n]:{...r,...s}};try{await Qn(t,e);let s=Object.values(t.uids);o({message:e?s.length>0?`Saved. New nodes: ${s.slice(0,5).join(", ")}${s.length>5?" \u2026":""}`:
"Saved.":"Nothing was changed."}),e&&await ke()}catch(s){o({error:s})}}var $o=()=>pe.value.abort?.abort();function ll(e){return Object.fromEntries(Yt(e.text).flatMap(
({name:n})=>e.values[n]?[[n,e.values[n]]]:[]))}function So(e){let n=Object.keys(e.values).length>0?`&values=${encodeURIComponent(JSON.stringify(e.values))}`:"";
return`${location.origin}/#query?text=${encodeURIComponent(e.text)}${n}`}var Y=new xt,$t=e=>{Y.notice.value=e.message};function No(e){ie.value="graph",Y.show(e).catch($t)}function Po(){let e=Y.graph.value,n=se.value.parameters.get("n\
ode")??"";vr(()=>{n.split(",").filter(s=>/^0x[0-9a-f]+$/.test(s)&&!Y.graph.value.nodes.has(s)).reduce((s,a)=>s.then(()=>Y.show(a)),Promise.resolve()).catch($t)},
[n]);let t=Y.crumbs.value;vr(()=>nn("explore",t.length>0?{node:t.map(o=>o.uid).join(",")}:{}),[t]);let r=()=>{me(Y.queryText()),F("query")};return M("main",{class:"\
explore"},M("section",{class:"panel","aria-label":"Explore"},M("div",{class:"head"},M("h1",{class:"hidden"},"Explore"),M(wt,{label:"Find a node",choose:o=>No(o.
uid)}),M("ol",{class:"crumbs","aria-label":"Path"},t.map(o=>M("li",null,M("button",{class:"cut",onClick:()=>{Y.select(o.uid).catch($t)}},o.label)))),M("span",{class:"\
fill"}),e.nodes.size>0&&M("button",{onClick:()=>Y.clear()},"Clear"),e.nodes.size>0&&M("button",{class:"framed",onClick:r},"Show as query")),Y.notice.value&&M("p",
{class:"notice",role:"status"},Y.notice.value),e.nodes.size===0?M(cl,null):M(kt,{graph:e,selected:Y.selected.value,expand:o=>{Y.expand(o).catch($t)},select:(o,s)=>{
(s?Y.expand(o):Y.select(o)).catch($t)},hide:o=>Y.hide(o),panel:M(vn,{exploration:Y})})))}function cl(){let[e,n]=To([]),[t,r]=To(),o=a=>{so(a).then(i=>r({type:a,
nodes:i}),$t)};vr(()=>{ro().then(a=>{n(a),a[0]&&o(a[0][0])},()=>{})},[P.value]);let s=e.reduce((a,[,i])=>a+i,0);return M("div",{class:"empty"},M("h2",null,"Begi\
n with a node"),M("p",{class:"dim"},s>0?"Search for a name, or choose one of these. A click on a node shows its neighbours.":"The database has no nodes with a t\
ype. Search for a name or a uid."),P.value.predicates.length===0&&M("a",{class:"button",href:"#tour"},"Take the tour, with an example"),M("div",{class:"row wrap"},
e.map(([a,i])=>M("button",{class:"framed","aria-pressed":t?.type===a,onClick:()=>o(a)},a," ",M("span",{class:"dim"},i.toLocaleString("en"))))),t&&M("ul",{class:"\
choices","aria-label":t.type},t.nodes.map(a=>M("li",null,M("button",{onClick:()=>No(a.uid)},a.label)))))}import{h as fe}from"../lib/preact.js";var Co=e=>e.error?fe("span",{class:"bad"},e.error):"no error";async function Oo(e,n,t){if(n?.some(r=>r.name===t.name)&&!confirm(`Replace ${t.name}?`))throw new Error(
"Nothing was changed.");await ne("PUT",e,t)}function Eo(){let e=K(async()=>(await k("/v1/backups")).backups),n=e.value?.map(t=>[t.name,fe("code",null,t.to),t.every,
t.keep??"forever",t.encryption_key??"none",t.error==="the first backup is not complete"?"":H(t.time),Co(t),q.value?"":fe(et,{name:t.name,effect:"Its backups are\
 not deleted.",remove:()=>e.act(()=>ne("DELETE",`backups/${encodeURIComponent(t.name)}`))})]);return fe(oe,{title:"Backups",live:e},fe(ue,{title:"Backup schedul\
es",columns:["Name","Destination","Every","Kept","Key","Backed up until","State","Action"],rows:n,empty:"The cluster makes no scheduled backups."},q.value?fe("p",
{class:"notice dim"},q.value):fe(je,{action:"Add schedule",act:e.act,fields:[["Name","hourly"],["Destination","/backups or s3://\u2026"],["Every","1h"],["Keep?",
"720h"],["Key file?",""]],change:(t,r,o,s,a)=>Oo("backups",e.value,{name:t,to:r,every:o,keep:s,encryption_key:a})})))}function Lo(){let e=K(async()=>(await k("/\
v1/feeds")).feeds),n=r=>r.match(/[^\s,]+/g)??[],t=e.value?.map(r=>[r.name+(r.namespace?` (namespace ${r.namespace})`:""),fe("code",null,r.to),r.format??"transac\
tions",[...r.predicates??[],...r.types??[]].join(", ")||"everything",H(r.time),Co(r),q.value?"":fe(et,{name:r.name,effect:"Its position is lost.",remove:()=>e.act(
()=>ne("DELETE",`feeds/${encodeURIComponent(r.name)}?namespace=${r.namespace}`))})]);return fe(oe,{title:"Feeds",live:e},fe(ue,{title:"Feeds",columns:["Name","D\
estination","Format","Content","Sent until","State","Action"],rows:t,empty:"No feed sends the changes to another system."},q.value?fe("p",{class:"notice dim"},q.
value):fe(je,{action:"Add feed",act:e.act,fields:[["Name","search"],["Destination","kafka://broker:9092/topic"],["Format",["transactions","debezium","dgraph"]],
["Predicates?","name, age"],["Types?","Film"]],change:(r,o,s,a,i)=>Oo("feeds",e.value,{name:r,to:o,format:s,predicates:n(a),types:n(i)})})))}import{h as y,signal as Bt,useEffect as Bo,useMemo as Go,useState as Tr}from"../lib/preact.js";var dl=/"""[^]*?"""|"(?:[^"\\\n]|\\.)*"?|#[^\n]*|\.\.\.|[$@]?[\p{L}_][\p{L}\p{N}_]*|[^\s,]/gu,wn=e=>e.replace(/[[\]!]/g,"");function Ro(e,{types:n,roots:t}){let r=[],
o=t.query,s,a="";for(let[i]of e.matchAll(dl)){let l=r.at(-1),c=l?.last&&n.get(wn(l.last.type));i.startsWith("#")||(i==="{"?(l?.inputs?r.push({inputs:c?.fields??
[]}):r.push({type:s?n.get(s):l?c:n.get(o??"")}),s=void 0):i==="("?r.push({inputs:l?.last&&"args"in l.last?l.last.args:[]}):i==="}"||i===")"?r.pop():a==="on"?s=i:
!l&&i in t?o=t[i]:l&&(l.last=(l.type?.fields??l.inputs)?.find(d=>d.name===i)??l.last),a=i)}return{frames:r,previous:a}}function Mo(e,n,t){let r=e.slice(0,n),o=/[$@]?[\p{L}\p{N}_]*$/u.
exec(r)[0],s=n-o.length,{frames:a,previous:i}=Ro(r.slice(0,s),t);if(/#[^\n]*$/.test(r)||/^"[^"]*$/.test(i))return;let l=o.toLowerCase(),c=ul(a.at(-1),i,o,e,t).filter(
d=>d.label.toLowerCase().includes(l));return c.sort((d,u)=>Number(u.label.toLowerCase().startsWith(l))-Number(d.label.toLowerCase().startsWith(l))),{from:s,suggestions:c.
slice(0,50)}}function ul(e,n,t,r,o){let s=i=>({label:i});if(t.startsWith("$"))return[...new Set(r.match(/\$\w+/g))].filter(i=>i!==t).map(s);if(t.startsWith("@"))
return["@include","@skip","@cascade"].map(s);if(n==="on")return[...o.types.values()].filter(i=>/OBJECT|INTERFACE/.test(i.kind)&&!i.kind.startsWith("INPUT")).map(
i=>s(i.name));if(!e)return[...Object.keys(o.roots).filter(i=>o.roots[i]),"fragment"].map(s);if(e.inputs&&n===":"){let i=wn(e.last?.type??"");return(i==="Boolean"?
["true","false"]:o.types.get(i)?.values??[]).map(s)}let a=i=>({label:i.name,detail:i.type,info:i.description});return e.inputs?e.inputs.map(i=>({...a(i),apply:`${i.
name}: `})):[...(e.type?.fields??[]).map(a),{label:"__typename",detail:"String!"}]}function jo(e,n,t){let r=n-/[\p{L}\p{N}_]*$/u.exec(e.slice(0,n))[0].length,o=/^[\p{L}\p{N}_]*/u.
exec(e.slice(r))[0],s=Ro(e.slice(0,r),t).frames.at(-1),a=(s?.type?.fields??s?.inputs)?.find(i=>i.name===o);if(a)return{from:r,to:r+o.length,text:[`${a.name}: ${a.
type}`,a.description].filter(Boolean).join(`
`)}}import{effect as pl,h as _o,useEffect as yr,useLayoutEffect as Ao,useRef as hr}from"../lib/preact.js";function xn(e){let n=hr(null),t=hr(void 0),r=hr(e);r.current=e;let{text:o,marks:s,counts:a}=e;return yr(()=>{let i=!0,l=()=>{};return import("./editor.js").
then(({createEditor:c})=>{if(!i||!n.current)return;let d=n.current.querySelector("textarea"),u=document.activeElement===d;t.current=c(n.current,{...r.current,text:o.
value,onChange:m=>r.current.onChange(m),onRun:()=>r.current.onRun(),suggest:(m,p)=>r.current.suggest(m,p),explain:(m,p)=>r.current.explain(m,p)}),t.current.setMarks(
r.current.marks),u&&t.current.select(d.selectionStart,d.selectionEnd),l=pl(()=>t.current.setText(o.value)),r.current.onReady?.(t.current)}),()=>{i=!1,l()}},[]),
Ao(()=>{let i=l=>{l.key!=="Enter"||!(l.ctrlKey||l.metaKey)||l.defaultPrevented||document.querySelector("dialog[open]")||(l.preventDefault(),r.current.onRun())};
return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[]),Ao(()=>{ie.value==="editor"&&(ie.value=void 0,(t.current??n.current.querySelector(
"textarea")).focus())},[ie.value]),yr(()=>t.current?.setMarks(s),[s]),yr(()=>t.current?.setCounts(a),[a]),_o("div",{class:"editor",ref:n},_o("textarea",{"aria-l\
abel":e.label,value:o.value,onInput:i=>e.onChange(i.currentTarget.value)}))}import{h as Le,useMemo as Fo,useState as ml}from"../lib/preact.js";function kn(e){return Array.isArray(e)?e.map(kn):typeof e!="object"||e===null?e:Object.fromEntries(Object.entries(e).flatMap(([n,t])=>n==="uid"?[]:[[n,kn(t)]]))}
function Do(e,n){let t=[],r=(o,s,a,i,l)=>{let c={path:a,depth:i,key:s,foldable:!1,folded:!1};if(typeof o!="object"||o===null){t.push({...c,text:JSON.stringify(o)+
l,kind:typeof o=="string"?"string":"number"});return}let d=Array.isArray(o),u=d?o.map(b=>["",b]):Object.entries(o),[m,p]=d?"[]":"{}",N=n.has(a);if(u.length===0||
N){t.push({...c,text:`${m}${N?` ${u.length} `:""}${p}${l}`,kind:"mark",foldable:N,folded:N});return}t.push({...c,text:m,kind:"mark",foldable:!0}),u.forEach(([b,
E],f)=>r(E,b,`${a}/${d?f:b}`,i+1,f<u.length-1?",":"")),t.push({...c,path:`${a}/`,key:"",text:p+l,kind:"mark"})};return r(e,"","",0,""),t}function $n({data:e,withUids:n}){let[t,r]=ml(new Set),o=Fo(()=>n?e:kn(e),[e,n]),s=Fo(()=>Do(o,t),[o,t]),a=i=>{let l=new Set(t);l.delete(i)||l.add(i),r(l)};return Le(
"div",{class:"view"},Le("div",{class:"tools"},Le("span",{class:"dim"},s.length.toLocaleString("en")," lines"),Le("span",{class:"fill"}),Le("button",{onClick:()=>navigator.
clipboard.writeText(JSON.stringify(o,null,2))},"Copy")),Le(vt,{label:"JSON",role:"group",count:s.length,height:20,render:i=>{let l=s[i];return Le("div",{class:"\
json",key:i,style:{paddingLeft:`${24+l.depth*16}px`}},l.foldable&&Le("button",{"aria-expanded":!l.folded,"aria-label":`${l.folded?"Unfold":"Fold"} ${l.key||"val\
ue"}`,onClick:()=>a(l.path)},l.folded?"\u25B8":"\u25BE"),l.key&&Le("span",{class:"key"},'"',l.key,'": '),Le("span",{class:l.kind},l.text))}}))}import{signal as fl}from"../lib/preact.js";var Ce=fl(void 0),gl=`{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    name kind description enumValues { name } possibleTypes { name }
    fields { name description type { ...T } args { name description type { ...T } } }
    inputFields { name description type { ...T } }
  }
} }
fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }`;async function xr(){if(await $r()===""){Ce.value=null;return}
let{data:e}=await kr(gl),{__schema:n}=e;Ce.value={types:new Map(n.types.map(t=>[t.name,bl(t)])),roots:{query:n.queryType.name,mutation:n.mutationType?.name,subscription:n.
subscriptionType?.name}}}function bl(e){let n=t=>({name:t.name,description:t.description,type:wr(t.type)});return{name:e.name,kind:e.kind,description:e.description,
fields:[...e.fields??[],...e.inputFields??[]].map(t=>({...n(t),args:(t.args??[]).map(n)})),values:(e.enumValues??[]).map(t=>t.name),possible:(e.possibleTypes??[]).
map(t=>t.name)}}function wr(e){return e.kind==="NON_NULL"?`${wr(e.ofType)}!`:e.kind==="LIST"?`[${wr(e.ofType)}]`:e.name}async function kr(e,n={}){let t=performance.
now(),r=JSON.stringify({query:e,variables:n}),o=await k("/graphql",{body:r,type:"application/json",keepData:!0});return{data:o.data,errors:o.errors??[],milliseconds:performance.
now()-t}}async function $r(){let e=JSON.stringify({query:"{ getGQLSchema { schema } }"}),{data:n}=await k("/admin",{body:e,type:"application/json"});return n.getGQLSchema?.
schema??""}var qo=async()=>(await k("/admin/schema/proposal")).data.schema;async function Io(e){if(e.trim()==="")throw new J("The schema is empty.");await k("/a\
dmin/schema",{body:e}),await xr()}var Uo="dragg.graphql",Qo=JSON.parse(localStorage.getItem(Uo)??"{}"),ot=Bt(Qo.text??""),Sn=Bt(Qo.variables??""),vl=["Result","Types","Schema"],Tn=Bt("Result"),Sr=Bt(
"Query"),at=Bt({}),zo=()=>localStorage.setItem(Uo,JSON.stringify({text:ot.value,variables:Sn.value}));async function Wo(){Tn.value="Result";try{at.value={answer:await kr(
ot.value,JSON.parse(Sn.value.trim()||"{}"))}}catch(e){at.value={error:e,text:ot.value}}}function yl(){let{error:e,text:n=""}=at.value;if(!(e instanceof J)||e.line===
0||n!==ot.value)return[];let t=n.split(`
`).slice(0,e.line-1).join(`
`).length+Math.min(e.line-1,1)+e.column-1,r=/^[\p{L}\p{N}_]+/u.exec(n.slice(t))?.[0]??" ";return[{from:t,to:t+r.length,severity:"error",message:e.message}]}function Jo(){
let[e,n]=Tr("");Bo(()=>{xr().catch(a=>n(a.message))},[]);let t=Ce.value===null?"Schema":Tn.value,r=Go(()=>new Map,[]),o=Go(yl,[at.value,ot.value]),s=a=>(i,l)=>Ce.
value?a(i,l,Ce.value):void 0;return y("main",{class:"query"},y("h1",{class:"hidden"},"GraphQL"),y("section",{class:"panel","aria-label":"Operation"},y(xn,{text:ot,
label:"GraphQL",marks:o,counts:r,onChange:a=>(ot.value=a,zo()),onRun:()=>{Wo()},suggest:s(Mo),explain:s(jo)}),y("div",{class:"parameters"},y("textarea",{class:"\
mono","aria-label":"Variables",placeholder:'Variables, such as {"name": "Aurora"}',rows:3,value:Sn.value,spellcheck:!1,onInput:a=>(Sn.value=a.currentTarget.value,
zo())})),y("div",{class:"bar"},y("button",{class:"run",disabled:!Ce.value,onClick:()=>{Wo()}},"Run ",y("kbd",null,"Ctrl \u21B5")))),y("section",{class:"panel","\
aria-label":"Result"},y("div",{class:"head wrap"},y("div",{class:"views",role:"tablist","aria-label":"View"},vl.map(a=>y("button",{role:"tab","aria-selected":t===
a,disabled:!Ce.value&&a!=="Schema",onClick:()=>Tn.value=a},a))),y("span",{class:"fill"}),t==="Result"&&at.value.answer&&y("p",{class:"summary",role:"status"},"i\
n ",y("b",null,at.value.answer.milliseconds.toFixed(1)," ms"))),e&&y("p",{class:"notice error",role:"alert"},e),y("div",{class:"result"},t==="Result"&&y(hl,null),
t==="Types"&&Ce.value&&y(wl,{api:Ce.value}),t==="Schema"&&y(xl,null))))}function hl(){let{answer:e,error:n}=at.value,t=n?[n.message]:(e?.errors??[]).map(r=>r.message);
return!e&&!n?y("div",{class:"empty"},y("h2",null,"Ask the GraphQL API"),y("p",{class:"dim"},"Write an operation. Ctrl Space suggests what can follow, and Types \
describes everything.")):y("div",{class:"view"},t.map(r=>y("p",{class:"notice error",role:"alert"},r)),e&&y($n,{data:e.data,withUids:!0}))}function wl({api:e}){
let n=e.types.get(Sr.value)??e.types.get(e.roots.query),t=[...e.types.keys()].filter(o=>!o.startsWith("__")).sort(),r=o=>y("button",{class:"mono",onClick:()=>Sr.
value=wn(o)},o);return y("div",{class:"view"},y("div",{class:"tools"},y("label",{class:"row"},"Type",y("select",{value:n.name,onChange:o=>Sr.value=o.currentTarget.
value},t.map(o=>y("option",null,o)))),y("span",{class:"dim"},n.description)),y("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Type ${n.name}`},y("t\
able",{class:"list"},y("tbody",null,n.fields.map(o=>y("tr",null,y("td",null,y("code",null,o.name),o.args.map(s=>y("div",{class:"small"},s.name,": ",r(s.type)))),
y("td",null,r(o.type)),y("td",{class:"dim"},o.description))),[...n.values,...n.fields.length===0?n.possible:[]].map(o=>y("tr",null,y("td",null,e.types.has(o)?r(
o):y("code",null,o))))))))}function xl(){let[e,n]=Tr(""),[t,r]=Tr({message:""});Bo(()=>{$r().then(a=>n(i=>i||a),a=>r({message:a.message,failed:!0}))},[]);let o=()=>{
qo().then(a=>(n(a),r({message:"This is a proposal. Nothing changes until you apply it."})),a=>r({message:a.message,failed:!0}))},s=()=>{Tn.value="Schema",Io(e).
then(()=>r({message:"The API has this schema now."}),a=>r({message:a.message,failed:!0}))};return y("div",{class:"view form"},y("p",{class:"dim"},Ce.value===null&&
"The database has no GraphQL schema yet. ","The API is generated from these types. Existing data stays as it is."),y("textarea",{class:"mono fill","aria-label":"\
GraphQL schema",placeholder:"Write the types here, or get a proposal for the existing data.",value:e,spellcheck:!1,onInput:a=>n(a.currentTarget.value)}),y("div",
{class:"row"},y("button",{class:"run",disabled:e.trim()==="",onClick:s},"Apply"),e.trim()===""&&y("button",{class:"framed",onClick:o},"Propose from the data"),y(
"p",{class:t.failed?"bad":"dim",role:"status"},t.message)))}import{h as le,useState as Sl}from"../lib/preact.js";import{useEffect as kl,useRef as $l}from"../lib/preact.js";function Nn(){let e=$l(null);return kl(()=>e.current?.focus(),[]),e}function Vo(){let e=Nn(),[n,t]=Sl("");return le("main",null,le("form",{class:"panel login",onSubmit:o=>{o.preventDefault();let s=new FormData(o.currentTarget),a=i=>String(
s.get(i)??"");Kr(a("user"),a("password"),Number(a("namespace"))).catch(i=>t(i.message))}},le("h1",null,"Log in"),le("label",null,"User ",le("input",{name:"user",
autocomplete:"username",required:!0,ref:e})),le("label",null,"Password ",le("input",{name:"password",type:"password",autocomplete:"current-password",required:!0})),
le("details",null,le("summary",null,"Namespace"),le("label",null,"Number ",le("input",{name:"namespace",inputMode:"numeric",value:"0"}))),n&&le("p",{class:"bad",
role:"alert"},n),le("button",{class:"run"},"Log in"),le("p",{class:"small dim"},"Your queries stay in this browser. The login ends with this tab.")))}import{h as A,useState as Tl}from"../lib/preact.js";function Ho(){let[e,n]=[se.value.parameters.get("kind")??"alpha",se.value.parameters.get("id")??""];return A(Nl,{key:e+n,kind:e,id:n})}function Nl({kind:e,id:n}){
let t=K(tr),r=K(()=>ln(e,n),5),o=c=>c?.find(d=>d.kind===e&&d.id===Number(n)),s=o(t.value?.removed),a=o(t.value&&on(t.value.nodes))??s,i=cn(r.value,{kind:e,id:Number(
n)}),l=`${e==="zero"?"Zero":"Alpha"} ${n}`;return A(oe,{title:l,live:t},A("section",{class:"panel","aria-label":"Node"},A("div",{class:"head wrap"},A("h2",null,
l),A("span",{class:"dim"},a?[a.address,a.group>0&&`group ${a.group}`,sn(a),s&&"removed"].filter(Boolean).join(", "):t.value&&"is no node of this cluster"),a?.unresponsive&&
A("b",{class:"bad"},"does not respond")),i?A("dl",{class:"facts"},Pl(i,r.value.time).map(([c,d])=>A("div",null,A("dt",{class:"dim"},c),A("dd",null,d)))):r.value&&
A("p",{class:"notice dim"},"No report since the Zeros were started. Older versions send none.")),a&&!we(a.group)&&!we(0)&&(a.unresponsive||s||t.value.nodes.some(
c=>c.group===a.group&&c!==a))&&A(Cl,{node:a,all:t.value,isRemoved:a===s,act:t.act}),A(rn,{live:r,isZero:e==="zero",note:"Up to the last hour of this node."}))}var Pl=(e,n)=>[
["Last report",H(e.reported_at,n)],["Started",H(e.started_at,n)],["Version",e.version],["Memory",V(e.memory_bytes)+(e.memory_limit_bytes?` of ${V(e.memory_limit_bytes)}`:
"")],["Processors",`${e.processors_used.toFixed(2)} of ${e.processors} in use`],["Disk",e.disk_bytes?`${V(e.disk_free_bytes)} free of ${V(e.disk_bytes)}`:"unkno\
wn"],["Lag",`${e.kind==="alpha"?`${(e.lag_ms/1e3).toFixed(1)} s, `:""}${e.unapplied_entries} log entries to apply`]];function Cl({node:e,all:n,isRemoved:t,act:r}){
let[o,s]=Tl(),a=u=>u.filter(m=>m.kind==="zero"),i=1+Math.max(...a([...n.nodes,...n.removed]).map(u=>u.id)),l=a(n.nodes).filter(u=>u.id!==e.id).map(u=>u.address),
c={command:`dragg zero --idx ${i} --peer ${l.join()} --my HOST:5080 --data DIR`,note:"Replace HOST with the name of the new machine, and DIR with an empty direc\
tory. Add the other flags of your Zeros, such as --bind and --certs."},d=async()=>s(e.kind==="zero"?c:await an({group:e.group,learner:e.learner&&!e.joining}));return A(
"section",{class:"panel","aria-label":"Replacement"},A("div",{class:"head"},A("h2",null,"Replace this node")),A("div",{class:"notice"},o?A("p",{role:"status"},"\
The node is removed. Start its successor:",`
`,A("code",{class:"command"},o.command),`
`,o.note):t?A("button",{class:"framed",onClick:()=>r(d)},"Show the command for its successor"):A("p",null,"If its directory is intact, just start it again, also\
 on another machine. Otherwise remove it, and you get the command for a new node. ",q.value),!o&&!t&&!q.value&&A(et,{name:`${e.kind} ${e.id}`,effect:"It can nev\
er join again with its directory.",remove:()=>r(()=>Rs(e).then(d))})))}import{h as St,useState as Ol}from"../lib/preact.js";var Nr={"Most time":e=>e.total_ms,"Most frequent":e=>e.count,Slowest:e=>e.total_ms/e.count,"Most read":e=>e.edges};function Ko(){let e=K(()=>k("/v1/queries/shap\
es"),5),[n,t]=Ol("Most time"),o=e.value?.shapes.toSorted((a,i)=>Nr[n](i)-Nr[n](a)).slice(0,50)?.map(a=>[St("code",{class:"shape"},a.shape),(a.estimated?"\u2248":
"")+a.count.toLocaleString("en"),...[a.failures,a.total_ms,a.total_ms/a.count,a.max_ms,a.edges].map(i=>i.toLocaleString("en",{maximumFractionDigits:i<100?2:0})),
H(a.last_at)]),s=St("div",{class:"views wrap",role:"tablist","aria-label":"Order"},Object.keys(Nr).map(a=>St("button",{role:"tab","aria-selected":n===a,onClick:()=>t(
a)},a)));return St(oe,{title:"Queries",live:e},St(ue,{title:"Queries by shape",columns:["Shape","Count","Failed","Total ms","Mean ms","Longest ms","Edges read",
"Last"],rows:o,empty:"No queries yet.",tools:s},St("p",{class:"notice small dim"},"The first 50 of the Alpha that serves this page, since its start. \u2248 marks est\
imates from a sample.")))}import{h as Rn}from"../lib/preact.js";import{computed as Vl,h as Q,useMemo as Er,useState as Hl}from"../lib/preact.js";var Pn=(e,n=0)=>e.flatMap(t=>[{step:t,depth:n},...Pn(t.steps??[],n+1)]);function Yo(e,n){let t=new Map,r=(s,a)=>{let i=a?.flatMap(m=>m[s.name]??[]),l=i&&(i.length>
0||s.filter)?i.length:s.cost?.rows,{line:c=0,column:d=0}=s,u=t.get(c);if(l===void 0||c===0)return o(s,i);!u||d<u.column?t.set(c,{column:d,count:l}):u?.column===
d&&(u.count+=l),o(s,i)},o=(s,a)=>{let i=a?.filter(l=>typeof l=="object"&&l!==null);for(let l of s.steps??[])r(l,i?.length?i:void 0)};for(let s of e)r(s,[n]);return new Map(
[...t].map(([s,{count:a}])=>[s,a]))}var Zo=e=>Pn(e).find(({step:n})=>n.cost?.rows===0)?.step;function Xo(e,n){let t=new Map(n.predicates.map(o=>[o.predicate,o])),{tokens:r}=xe(e);return r.flatMap((o,s)=>{let a=Et(o.text);if(o.role!=="predicate"||a===""||
a.startsWith("dgraph."))return[];let i={from:o.from,to:o.to,severity:"warning"},l=t.get(a);if(!l){let u=El(a,[...t.keys()]);return[{...i,message:`The schema has\
 no predicate ${a}.${u?` Did you mean ${u}?`:""}`}]}let d=o.place==="arguments"&&r[s-1]?.text==="("&&r[s-3]?.text===":"&&r[s-4]?.text==="func"?Kt(r[s-2].text.toLowerCase(),
l.tokenizer??[]):void 0;return d?[{...i,message:`${r[s-2].text} at the root needs an index on ${a}: ${d.slice(0,4).join(", ")}.`}]:[]})}function ea(e,n){let{tokens:t}=xe(
e),o=t.filter((s,a)=>s.role==="predicate"&&t[a-2]?.role==="function"&&t[a+1]?.text===",").filter(s=>!s.text.includes("@")).map(s=>Et(s.text));return n.predicates.
filter(s=>s.lang&&o.includes(s.predicate)).map(s=>s.predicate)}function El(e,n){let t=n.map(r=>[Ll(e.toLowerCase(),r.toLowerCase()),r]).sort((r,o)=>r[0]-o[0])[0];
return t&&t[0]<=2?t[1]:void 0}function Ll(e,n){if(Math.abs(e.length-n.length)>2)return 3;let t=Array.from({length:n.length+1},(r,o)=>o);for(let r=1;r<=e.length;r++){
let o=[r];for(let s=1;s<=n.length;s++)o.push(Math.min(o[s-1]+1,t[s]+1,t[s-1]+ +(e[r-1]!==n[s-1])));t=o}return t[n.length]}import{h as ge,useState as ta}from"../lib/preact.js";function na({current:e,open:n}){let[t,r]=ta(!1),[o,s]=ta(""),a=he.value,i=a.filter(l=>(!t||l.saved)&&l.text.toLowerCase().includes(o.toLowerCase()));return a.length===
0?null:ge("section",{class:"history","aria-label":"History"},ge("div",{class:"row"},ge("button",{"aria-pressed":!t,onClick:()=>r(!1)},"History"),ge("button",{"a\
ria-pressed":t,onClick:()=>r(!0)},"Saved"),ge("span",{class:"fill"}),t&&i.length>0&&ge("button",{onClick:()=>Rl(i)},"Export"),ge("input",{type:"search","aria-la\
bel":"Search the history",placeholder:"Search",value:o,onInput:l=>s(l.currentTarget.value)})),ge("ol",null,i.slice(0,100).map(l=>ge("li",{class:l.text===e?"on":
""},ge("button",{class:"cut",title:l.text,onClick:()=>n(l)},Me(l.text)),ge("span",{class:l.error?"bad":"dim"},l.error?/line \d+/.exec(l.error)?.[0]??"failed":l.
milliseconds!==void 0&&`${l.milliseconds.toFixed(1)} ms`),l.saved&&ge("button",{"aria-label":`Remove ${Me(l.text)} from the saved queries`,onClick:()=>{tn(l.text,
l.values,!1)}},"\u2605"))),i.length===0&&ge("li",{class:"dim"},t?"Save keeps the query of the current tab here.":"Nothing found")))}function Rl(e){let n=e.map(t=>t.
text.trimStart().startsWith("#")?t.text:`# ${Me(t.text)}
${t.text}`).join(`

`);yt(e.length===1?`${Me(e[0].text).replace(/\W+/g,"-")}.dql`:"queries.dql",n)}import{computed as ca,h as w,signal as ql,useMemo as Il}from"../lib/preact.js";import{h as j}from"../lib/preact.js";function ra({plan:e,goToLine:n}){let t=Pn(e),r=Math.max(0,...t.map(({step:s})=>s.cost?.time_ns??0)),o=r>0;return j("div",{class:"plan",tabIndex:0,role:"region",
"aria-label":"Plan"},j("table",null,j("thead",null,j("tr",null,j("th",null,"Step"),j("th",null,"Operation"),o&&j("th",null,"Time"),o&&j("th",{class:"number"},"R\
ows"),o&&j("th",{class:"number"},"Lists read"),o&&j("th",{class:"number"},"Rounds"))),j("tbody",null,t.map(({step:s,depth:a})=>{let{cost:i}=s,l=i?.time_ns===r&&
o;return j("tr",{class:l?"slowest":""},j("td",{style:{paddingLeft:`${12+a*16}px`}},s.line?j("button",{class:"mono",onClick:()=>n(s.line)},s.name):j("code",null,
s.name)),j("td",null,s.operation,s.filter&&j("span",{class:"dim"}," filter ",s.filter),s.after?.length?j("span",{class:"dim"}," after ",s.after.join(", ")):null,
s.notes?.map(c=>j("div",{class:"dim"},c))),i&&j("td",{class:"time"},j("i",{style:{width:`${Math.max(2,60*i.time_ns/r)}px`}}),(i.time_ns/1e6).toFixed(2)," ms",l&&
j("b",null," slowest")),i&&j("td",{class:"number"},i.rows.toLocaleString("en")),i&&j("td",{class:"number"},i.lists.toLocaleString("en")),i&&j("td",{class:"numbe\
r"},i.rounds))}))))}import{h as ee,useEffect as sa,useMemo as oa,useState as Ml}from"../lib/preact.js";var Qe=1e3,Cn=5e3,Pr=2e4;function aa({result:e}){let n=oa(()=>pn(e.data,ye),[e]),[t,r]=Ml(Qe);return sa(()=>r(Qe),[e]),n.nodes.size===0?ee("div",{class:"empty"},
ee("h2",null,"No graph"),ee("p",{class:"dim"},"The result contains no nodes. The table and JSON show its values.")):n.nodes.size>Qe&&t===Qe?ee(jl,{graph:n,draw:r}):
ee(_l,{graph:n,limit:Math.min(t,Cn)})}function jl({graph:e,draw:n}){let t=e.nodes.size<=Cn&&e.edges.size<=Pr;return ee("div",{class:"empty"},ee("h2",null,e.nodes.
size.toLocaleString("en")," nodes and ",e.edges.size.toLocaleString("en")," edges"),ee("p",{class:"dim"},mn(e).slice(0,8).map(([r,o])=>`${o.toLocaleString("en")}\
 ${r}`).join(", ")),ee("div",{class:"row"},ee("button",{class:"framed",onClick:()=>n(Qe+1)},"Draw the ",Qe.toLocaleString("en")," with the most edges"),ee("butt\
on",{class:"framed",onClick:()=>n(Cn)},t?"Draw all":`Draw ${Cn.toLocaleString("en")}`)))}function _l({graph:e,limit:n}){let t=oa(()=>{let s=e.nodes.size<=n&&e.edges.
size<=Pr;return new xt(s?e:Zs(e,n===Qe+1?Qe:n,Pr))},[e,n]);sa(()=>{t.complete().catch(()=>{})},[t]);let r=t.graph.value,o=e.nodes.size-r.nodes.size;return ee("d\
iv",{class:"view"},o>0&&ee("p",{class:"notice dim"},"A sample: ",o.toLocaleString("en")," nodes with fewer edges are not drawn."),t.notice.value&&ee("p",{class:"\
notice",role:"status"},t.notice.value),ee(kt,{graph:r,selected:t.selected.value,select:(s,a)=>{a?t.expand(s):t.select(s)},expand:s=>{t.expand(s)},hide:s=>t.hide(
s),panel:ee(vn,{exploration:t})}))}import{h as re,useMemo as On,useState as Cr}from"../lib/preact.js";function ia({data:e,withUids:n}){let t=On(()=>or(e),[e]),[r,o]=Cr(),[s,a]=Cr({column:-1,descending:!1}),[i,l]=Cr(""),c=(r&&t.find(b=>b.join()===r.join()))??Qs(e),
d=On(()=>Vs(e,c,n,ye),[e,c.join(),n]),u=On(()=>{let b=i?d.rows.filter(E=>E.some(f=>W(f).toLowerCase().includes(i.toLowerCase()))):d.rows;return{columns:d.columns,
rows:s.column<0?b:Ks(b,s.column,s.descending)}},[d,s,i]),m=On(()=>({gridTemplateColumns:`${d.columns.map((b,E)=>Al(b.name,d.rows,E)).join(" ")} 1fr`}),[d]),p=b=>a(
s.column===b?{column:s.descending?-1:b,descending:!0}:{column:b,descending:!1}),N=re("div",{role:"row",class:"header",style:m},u.columns.map((b,E)=>{let f=s.column===
E?s.descending?"descending":"ascending":void 0;return re("div",{role:"columnheader",class:b.isNumber?"number":"","aria-sort":f},re("button",{onClick:()=>p(E)},b.
name,f&&(s.descending?" \u2193":" \u2191")))}));return re("div",{class:"view"},re("div",{class:"tools"},t.length>1&&re("select",{"aria-label":"List",value:c.join(
`
`),onChange:b=>o(b.currentTarget.value.split(`
`))},t.map(b=>re("option",{value:b.join(`
`)},b.join(" \u203A ")))),re("input",{type:"search","aria-label":"Filter rows",placeholder:"Filter",value:i,onInput:b=>l(b.currentTarget.value)}),re("span",{class:"\
dim"},u.rows.length.toLocaleString("en")," rows"),re("span",{class:"fill"}),re("button",{onClick:()=>navigator.clipboard.writeText(ar(u))},"Copy"),re("button",{
onClick:()=>yt(`${c.join("-")}.csv`,`\uFEFF${ar(u)}`,"text/csv")},"CSV")),re(vt,{label:c.join(" \u203A "),count:u.rows.length,height:29,header:N,render:b=>re("d\
iv",{role:"row",key:b,"aria-rowindex":b+1,style:m},u.rows[b].map((E,f)=>re("div",{role:"cell",class:u.columns[f].isNumber?"number":"",title:W(E).length>40?W(E):
void 0},W(E))))}))}function Al(e,n,t){let r=n.slice(0,200).reduce((o,s)=>Math.max(o,W(s[t]).length),e.length+2);return`${Math.min(360,Math.max(64,24+r*7.2))}px`}import{h as Or,useEffect as Dl,useState as Fl}from"../lib/preact.js";function la({started:e,cancel:n}){let[t,r]=Fl(Date.now());Dl(()=>{let s=setInterval(()=>r(Date.
now()),200);return()=>clearInterval(s)},[]);let o=(t-e)/1e3;return o<.2?null:Or("div",{class:"notice",role:"status"},Or("p",{class:"dim"},"Running",o>=2?` for ${Math.
floor(o)} s`:"","\u2026"),n&&o>=2&&Or("button",{class:"framed",onClick:n},"Cancel"))}var Gl=["Graph","Table","JSON","Plan"],En=ql(void 0),da=ca(()=>pn(pe.value.result?.data??{},ye)),Ut=ca(()=>En.value??(da.value.edges.size>0||!pe.value.result?"G\
raph":"Table"));function ua(){let e=pe.value,{result:n,error:t,started:r,pending:o,message:s,plan:a}=e,i=Ut.value==="Plan"?a!==void 0:n!==void 0;return w("secti\
on",{class:"panel","aria-label":"Result"},w("div",{class:"head wrap"},w("div",{class:"views",role:"tablist","aria-label":"View"},Gl.map(l=>w("button",{role:"tab",
"aria-selected":Ut.value===l,onClick:()=>En.value=l},l))),w("span",{class:"fill"}),n&&w(zl,{result:n})),r&&w(la,{started:r,cancel:$o}),t&&w(Wl,{error:t,text:e.text}),
!t&&(o??n)?.warnings.map(l=>w("p",{class:"notice",role:"status",key:l},"Warning: ",l,".")),o&&w(Bl,{change:o}),s&&w("p",{class:"notice",role:"status"},s),w("div",
{class:`result ${t?"stale":""}`},i?w(Ul,{run:e}):!r&&!t&&!o&&!s&&w(Jl,null)))}function zl({result:e}){let n=da.value;return w("p",{class:"summary",role:"status"},
n.nodes.size>0&&w("span",null,w("b",null,n.nodes.size.toLocaleString("en"))," nodes, ",w("b",null,n.edges.size.toLocaleString("en"))," edges"," "),"in ",w("b",null,
e.milliseconds.toFixed(1)," ms"))}function Wl({error:e,text:n}){let t=e instanceof J?e.line:0,r=e instanceof J&&e.class==="exhausted",o=()=>{navigator.clipboard.
writeText(`${e.message}

${n}

${navigator.userAgent}`)};return w("div",{class:"notice error",role:"alert"},w("p",null,e.message,r&&`
Request less: add (first: 100) to the edge with the most results.`),t>0&&w("button",{onClick:()=>Ln(t)},"Go to line ",t),w("button",{onClick:o},"Copy report"))}
function Bl({change:e}){let n=Object.keys(e.uids).length;return w("div",{class:"notice",role:"status"},w("p",null,"This changes ",w("b",null,e.edges.toLocaleString(
"en"))," ",e.edges===1?"value or edge":"values and edges",e.predicates.length>0&&` of ${e.predicates.join(", ")}`,n>0&&`, and adds ${n} ${n===1?"node":"nodes"}`,
". Nothing is saved yet."),w("button",{class:"run",onClick:()=>{br(!0)}},"Change data"),w("button",{onClick:()=>{br(!1)}},"Discard"))}function Ul({run:e}){let n=Il(
()=>xe(e.text).tokens.some(o=>o.text==="uid"&&o.place==="body"&&o.role==="keyword"),[e.text]);if(Ut.value==="Plan")return w(ra,{plan:e.plan,goToLine:Ln});let{data:t,
plan:r}=e.result;return Ut.value==="JSON"?w($n,{data:t,withUids:n}):Object.values(t).every(o=>o.length===0)?w(Ql,{result:e.result,text:e.text}):Ut.value==="Grap\
h"?w(aa,{result:e.result,key:r}):w(ia,{data:t,withUids:n})}function Ql({result:e,text:n}){let t=Zo(e.plan),{unknownPredicates:r}=e;return w("div",{class:"empty"},
w("h2",null,"Nothing found"),r.length>0&&w("p",null,"No predicate has the name ",r.join(", "),"."),ea(n,P.value).map(o=>w("p",null,w("code",null,o)," searches o\
nly values without a language. Write ",w("code",null,o,"@en")," for English, or ",w("code",null,o,"@.")," ","for any language.")),t&&w("p",{class:"dim"},w("code",
null,t.name)," is the first step without a result: ",t.operation,t.filter&&`, filter ${t.filter}`,"."),t?.line&&w("button",{class:"framed",onClick:()=>Ln(t.line)},
"Go to line ",t.line))}function Jl(){let e=is(P.value);if(!De.value)return null;let n=t=>{me(t),_e()};return w("div",{class:"empty"},w("h2",null,e.length>0?"Ask\
 the database":"The database is empty"),w("p",{class:"dim"},e.length>0?"Write a query, or begin with one of these.":"Import a file in Data, write a mutation, or\
 take the tour with an example."),e.map(({title:t,text:r})=>w("button",{class:"framed",onClick:()=>n(r)},t)),(e.length===0||B.value.has("director.film"))&&w("a",
{class:"button",href:"#tour"},"Take the tour, five minutes"))}var Kl=Vl(()=>X.value.text),pa;function Ln(e){let n=X.value.text.split(`
`),t=n.slice(0,e-1).reduce((o,s)=>o+s.length+1,0),r=/^\s*/.exec(n[e-1]??"")[0].length;pa?.select(t+r,t+(n[e-1]?.length??0))}function ma(){let e=X.value,{error:n,
text:t,result:r}=pe.value,o=Lt(e.text),s=t===e.text,a=Er(()=>{let c=De.value&&!o?Xo(e.text,P.value):[];return n instanceof J&&s?[...c,...ec(n,t)]:c},[n,e.text,P.
value]),i=Er(()=>s&&r&&!n?Yo(r.plan,r.data):new Map,[r,s,n]);return Q("section",{class:"panel","aria-label":"Query"},Q(xn,{text:Kl,label:"DQL",marks:a,counts:i,
onChange:c=>hn({text:c}),onRun:()=>{_e()},suggest:(c,d)=>Br(c,d,P.value),explain:(c,d)=>Jr(c,d,P.value),onReady:c=>pa=c}),Q(Yl,null),Q("div",{class:"bar"},Q("bu\
tton",{class:"run",onClick:()=>{_e()}},o?"Preview":"Run"," ",Q("kbd",null,"Ctrl \u21B5")),!o&&Q("button",{onClick:()=>{En.value="Plan",_e(!0)}},"Explain"),Q("sp\
an",{class:"fill"}),Q(Zl,null),Q(Xl,null)),Q(na,{current:e.text,open:c=>me(c.text,c.values)}))}function Yl(){let{text:e,values:n}=X.value,t=Er(()=>Yt(e),[e]);return Q(
"div",{class:"parameters"},t.map(({name:r,type:o,initial:s,required:a})=>Q("label",{key:r},Q("code",null,r),Q("input",{value:n[r]??"",placeholder:s,required:a,spellcheck:!1,
inputMode:o==="int"||o==="float"?"decimal":void 0,onInput:i=>hn({values:{...X.value.values,[r]:i.currentTarget.value}}),onKeyDown:i=>i.key==="Enter"&&!i.ctrlKey&&
!i.metaKey&&void _e()}),Q("span",{class:"small dim"},o))))}function Zl(){let{text:e,values:n}=X.value,t=he.value.some(r=>r.text===e&&r.saved);return Q("button",
{disabled:e.trim()==="","aria-pressed":t,onClick:()=>{tn(e,n,!t)}},t?"Saved \u2605":"Save")}function Xl(){let[e,n]=Hl(""),t=So(X.value);return Q("button",{onClick:()=>{
navigator.clipboard.writeText(t).then(()=>n(t))}},e===t?"Copied":"Copy link")}function ec(e,n){if(e.line===0)return[];let r=n.split(`
`).slice(0,e.line-1).reduce((a,i)=>a+i.length+1,0),o=Math.max(0,Math.min(r+Math.max(0,e.column-1),n.length-1)),s=xe(n).tokens.find(a=>a.from<=o&&o<a.to);return[
{from:s?.from??o,to:s?.to??o+1,severity:"error",message:e.message}]}function fa(){return Rn("main",{class:"query"},Rn("h1",{class:"hidden"},"Query"),Rn(ma,null),Rn(ua,null))}import{h as $,signal as cc,useEffect as Ta,useMemo as dc,useState as jn}from"../lib/preact.js";var ga=["string","int","float","bigfloat","bool","datetime","geo","password","float32vector","default","uid"];function ba(e){let n=["exact","hash","term","fullt\
ext","search","trigram","ngram","sha256"];return{string:n,default:n,datetime:["year","month","day","hour"]}[e]??(["int","float","bigfloat","bool","geo"].includes(
e)?[e]:[])}var Mn=e=>/^[\w.-]+$/.test(e)?e:`<${e}>`;function Lr(e){let n=[e.tokenizer?.length?`@index(${e.tokenizer.join(", ")})`:"",e.reverse&&"@reverse",e.count&&
"@count",e.lang&&"@lang",e.unique?"@unique":e.upsert&&"@upsert",e.no_conflict&&"@noconflict",e.owns&&"@owns",e.crdt&&`@crdt(${e.crdt})`].filter(Boolean);return`${Mn(
e.predicate)}: ${e.list?`[${e.type}]`:e.type} ${n.map(t=>`${t} `).join("")}.`}function va(e){let n=(e.unique??[]).map(t=>`@unique(${t.map(Mn).join(", ")}) `).join(
"");return`type ${Mn(e.name)} ${n}{
${e.fields.map(t=>`  ${Mn(t.name)}
`).join("")}}`}import{h as O,useEffect as ka,useRef as nc,useState as Qt}from"../lib/preact.js";import{signal as tc}from"../lib/preact.js";async function ya(e,n){return(await k("/alter?dryRun=true",{type:"application/dql",body:e,signal:n})).data}async function ha(e){await k("/alter?runInBackground=\
true",{type:"application/dql",body:e}),await ke(),Mr()}async function wa(e,n){await k("/alter",{type:"application/json",body:JSON.stringify(e==="dropAttr"?{dropAttr:n}:
{dropOp:"TYPE",dropValue:n})}),await ke()}var Rr=tc(new Map);async function Mr(){for(;;){let[e]=await k("/health").catch(()=>[]),n=new Map((e?.indexing??[]).map(
t=>[t,0]));for(let t of e?.builds??[])n.set(t.predicate,t.done);if(Rr.value=n,n.size===0)return;await new Promise(t=>setTimeout(t,500))}}async function xa(e){let n=new Map;
for(let t=0;t<e.length;t+=50){let r=e.slice(t,t+50),o=r.map((a,i)=>`p${i}(func: has(${L(a.predicate)}${a.lang?"@.":""})) { count(uid) }`),s=await Z(`{ ${o.join(
`
`)} }`,{timeout:"2s"}).catch(()=>{});s&&r.forEach((a,i)=>n.set(a.predicate,Number(s.data[`p${i}`]?.[0]?.count??0)))}return n}function $a({edited:e,close:n}){let[t,r]=Qt("predicate"in e?e.predicate:void 0),o="text"in e?e.text:Lr(e.predicate),[s,a]=Qt(o),[i,l]=Qt(),[c,d]=Qt(""),u="predi\
cate"in e&&e.isNew,m="title"in e?e.title:u?"New predicate":`Change ${e.predicate.predicate}`,p="predicate"in e&&!u?ze(rr,e.predicate.predicate):ze(rr);ka(()=>{if(l(
void 0),d(""),!p||s===o||t?.predicate==="")return;let x=new AbortController,S=setTimeout(()=>{ya(s,x.signal).then(Ae=>{l(Ae),ae.value={kind:"previewed",subject:s}},
Ae=>!x.signal.aborted&&d(Ae.message))},150);return()=>{clearTimeout(S),x.abort()}},[s]);let N=x=>{let S={...t,...x};x.type&&Object.assign(S,{tokenizer:[],lang:S.
lang&&S.type==="string",reverse:S.reverse&&S.type==="uid",owns:S.owns&&S.type==="uid",list:S.list&&S.type!=="bool"&&S.type!=="password"}),r(S),a(Lr(S))},b=()=>{
ha(s).then(()=>n(e),x=>d(x.message))},E=nc(null);ka(()=>{E.current?.scrollIntoView({block:"nearest"}),E.current?.contains(document.activeElement)||E.current?.focus()},
[]);let f=i?.predicates.find(x=>x.refusal);return O("section",{class:"panel change",ref:E,tabIndex:-1,"aria-label":m},O("div",{class:"head"},O("h2",null,m),O("s\
pan",{class:"fill"}),!u&&p&&O(oc,{edited:e,close:()=>n(e),fail:d}),O("button",{"aria-label":"Close",onClick:()=>n(e)},"\xD7")),O("div",{class:"form"},t&&O(sc,{predicate:t,
isNew:u,change:N}),O("textarea",{class:"mono","aria-label":"Schema text",rows:t?1:8,value:s,spellcheck:!1,onInput:x=>{a(x.currentTarget.value),r(void 0)}}),O("d\
iv",{class:"row wrap",role:"status"},c&&O("p",{class:"bad"},c),f&&O("p",{class:"bad"},f.refusal," ",f.node&&O("a",{href:`#explore?node=${f.node}`},"Show the nod\
e")),!p&&O("p",{class:"dim"},"You may read this definition, but not change it."),i&&!f&&O("p",{class:"dim"},rc(i))),O("div",{class:"row"},O("button",{class:"run",
disabled:!i||f!==void 0||!p,onClick:b},"Apply"),O("button",{onClick:()=>{navigator.clipboard.writeText(s)}},"Copy text"))))}function rc({predicates:e,types:n,seconds:t}){
let r=e.reduce((s,a)=>s+a.values,0);if(e.length===0&&n.length===0)return"This changes nothing.";let o=e.flatMap(s=>s.builds??[]);return r===0?"This takes effect\
 immediately.":`Reads ${r.toLocaleString("en")} values${o.length>0?` to build ${o.join(", ")}`:""}, in ${_t(t)}. Queries and changes continue.`}function sc({predicate:e,
isNew:n,change:t}){let r=Nn(),o=ba(e.type),s=e.tokenizer??[],a=c=>e.type==="datetime"?[]:s.filter(d=>d!==c),i=c=>t({tokenizer:s.includes(c)?a(c):[...a(c),c]}),l=(c,d)=>O(
"label",{class:"row"},O("input",{type:"checkbox",checked:!!e[c],onChange:()=>t({[c]:!e[c]})}),d);return O("div",{class:"row wrap choices-row"},n&&O("label",{class:"\
row"},"Name ",O("input",{class:"mono",ref:r,value:e.predicate,onInput:c=>t({predicate:c.currentTarget.value})})),O("label",{class:"row"},"Type"," ",O("select",{
value:e.type,onChange:c=>t({type:c.currentTarget.value})},ga.map(c=>O("option",null,c)))),!["bool","password"].includes(e.type)&&l("list","list"),e.type==="stri\
ng"&&!e.list&&l("lang","languages"),e.type==="uid"?[l("reverse","reverse"),l("count","count")]:null,o.length>0&&O("fieldset",{class:"row wrap"},O("legend",null,
"Index"),o.map(c=>O("label",{class:"row"},O("input",{type:"checkbox",checked:s.includes(c),onChange:()=>i(c)}),c))),s.length>0&&l("unique","unique"))}function oc({
edited:e,close:n,fail:t}){let[r,o]=Qt(),s="predicate"in e?e.predicate.predicate:/^type <?([^>\s{]+)/.exec(e.text)?.[1]??"",a="text"in e;if(s===""||"title"in e&&
e.title==="New type")return null;if(r===void 0)return O("button",{class:"danger",onClick:()=>o("")},"Drop\u2026");let i=()=>{wa(a?"dropType":"dropAttr",s).then(
n,l=>t(l.message))};return O("span",{class:"row"},O("input",{"aria-label":`Type ${s} to delete it${a?"":" with all its data"}`,placeholder:`Type ${s}`,value:r,onInput:l=>o(
l.currentTarget.value)}),O("button",{class:"danger",disabled:r!==s,onClick:i},"Drop ",a?"the type":"it with all data"))}import{h as Je,useEffect as ac,useState as jr}from"../lib/preact.js";var ic="no type";async function lc(e){let n=e.flatMap(a=>a.fields.filter(i=>B.value.get(i.name)?.type==="uid").map(i=>[a.name,i.name])),t=n.map(([a,i],l)=>{let[
c,d]=[L(i),B.value.get(i).list?"(first: 5)":""];return`e${l}(func: type(${L(a)}), first: 50) @filter(has(${c})) { to: ${c} ${d} { uid dgraph.type } }`}),r=t.length>
0?(await Z(`{ ${t.join(`
`)} }`,{timeout:"10s"})).data:{},o=new Map;for(let[a,[i,l]]of n.entries()){let c=(r[`e${a}`]??[]).flatMap(d=>Be(d.to));for(let d of new Set(c.flatMap(u=>u["dgra\
ph.type"]??[ic]))){let u=o.get(`${i} ${d}`);o.set(`${i} ${d}`,{from:i,to:d,name:u?`${u.name}, ${l}`:l})}}let s=[...e.map(a=>a.name),...[...o.values()].map(a=>a.
to)];return{nodes:new Map(s.map(a=>[a,{uid:a,label:a,type:a,edge:""}])),edges:o}}function Sa({edit:e}){let{types:n}=P.value,[t,r]=jr(),[o,s]=jr(""),[a,i]=jr();if(ac(
()=>{lc(n).then(r,d=>s(d.message))},[n]),!t||n.length===0)return Je("p",{class:"empty dim"},o||(t?"The schema has no types to draw.":"Loading\u2026"));let l=n.find(
d=>d.name===a),c=l&&Je("aside",{class:"node","aria-label":"Selected type"},Je("h2",{class:"cut"},l.name),Je("dl",null,l.fields.map(({name:d})=>Je("div",null,Je(
"dt",null,d),Je("dd",null,[...t.edges.values()].filter(u=>u.from===l.name&&u.name.split(", ").includes(d)).map(u=>`\u2192 ${u.to}`).join(" ")||B.value.get(d)?.type)))));
return Je(kt,{graph:t,selected:a?[a]:[],select:i,expand:()=>l&&e(l),panel:c})}var be=cc(void 0),uc={predicate:{predicate:"",type:"string"},isNew:!0},Na=e=>be.value={title:`Type ${e.name}`,text:va(e)},pc=e=>{be.value===e&&(be.value=void 0)};
function Pa(){let[e,n]=jn(""),[t,r]=jn("List"),[o,s]=jn(new Map),[a,i]=jn(new Map),{predicates:l,types:c}=P.value;Ta(()=>{Mr()},[]),Ta(()=>{xa(l).then(s,()=>{}),
nr().then(u=>i(new Map(u.map(m=>[m.predicate,m.bytes??0]))),()=>{})},[l]);let d=dc(()=>l.filter(u=>u.predicate.toLowerCase().includes(e.toLowerCase())),[l,e]);return $(
"main",{class:`schema ${be.value?"editing":""}`},$("section",{class:"panel","aria-label":"Predicates"},$("div",{class:"head"},$("h1",null,"Schema"),$("div",{class:"\
views",role:"tablist","aria-label":"View"},["List","Graph"].map(u=>$("button",{role:"tab","aria-selected":t===u,onClick:()=>r(u)},u))),$("input",{type:"search",
hidden:t!=="List","aria-label":"Find a predicate",placeholder:"Find a predicate",value:e,onInput:u=>n(u.currentTarget.value)}),$("span",{class:"dim"},l.length,"\
 predicates"),$("span",{class:"fill"}),$("button",{class:"framed",onClick:()=>be.value=uc},"New predicate")),t==="Graph"&&$(Sa,{edit:Na}),$("div",{class:"scroll",
hidden:t!=="List",tabIndex:0,role:"region","aria-label":"List of predicates"},$("table",{class:"list"},$("thead",null,$("tr",null,$("th",null,"Predicate"),$("th",
null,"Type"),$("th",null,"Index"),$("th",null,"Other"),$("th",{class:"number"},"Nodes"),$("th",{class:"number"},"Size"))),$("tbody",null,d.map(u=>$(mc,{key:u.predicate,
predicate:u,count:o.get(u.predicate),bytes:a.get(u.predicate)})))),l.length===0&&$("p",{class:"empty dim"},"The database has no predicates yet. The first write \
defines them, or a new one here."))),$("section",{class:"panel types","aria-label":"Types"},$("div",{class:"head"},$("h2",null,"Types"),$("span",{class:"fill"}),
$("button",{onClick:()=>be.value={title:"New type",text:`type Name {
  
}`}},"New type")),$("ul",{class:"scroll"},c.map(u=>$("li",{key:u.name},$("button",{onClick:()=>Na(u)},u.name),$("ul",null,u.fields.map(m=>$("li",{class:"mono"},
m.name))))),c.length===0&&$("li",{class:"dim"},"A type is a list of predicates. It gives nodes a colour, and expand(_all_) its meaning."))),be.value&&$($a,{key:JSON.
stringify(be.value),edited:be.value,close:pc}))}function mc({predicate:e,count:n,bytes:t}){let r=Rr.value.get(e.predicate),o=be.value&&"predicate"in be.value&&be.
value.predicate===e,s=[e.reverse&&"reverse",e.count&&"count",e.unique?"unique":e.upsert&&"upsert",e.no_conflict&&"noconflict",e.owns&&"owns"].filter(Boolean);return $(
"tr",{class:o?"on":""},$("td",null,$("button",{class:"mono",onClick:()=>be.value={predicate:e,isNew:!1}},e.predicate)),$("td",null,e.list?`[${e.type}]`:e.type,e.
lang&&"@"),$("td",null,e.tokenizer?.join(" "),r!==void 0&&$("progress",{"aria-label":`Index of ${e.predicate}`,value:r})),$("td",{class:"dim"},s.join(" ")),$("t\
d",{class:"number"},n?.toLocaleString("en")),$("td",{class:"number"},t?V(t):""))}import{h as ve,useState as vc}from"../lib/preact.js";async function Ca(){await k("/v1/example",{method:"POST",type:"application/json",body:"{}"}),await ke()}import{computed as fc,effect as gc,signal as bc}from"../lib/preact.js";var _n=e=>()=>{me(e),ie.value="editor",F("query")},_r=e=>pe.value.result?.data[e]??[],An=(e,n)=>ae.value?.kind===e&&ae.value.subject.includes(n),Re=[{title:"Ask",
text:"A query names the fields that you want. The result has the same shape.",action:{label:"Write a query",run:_n(`# Who directed the most films?
{
  var(func: has(director.film)) { n as count(director.film) }
  prolific(func: uid(n), orderdesc: val(n), first: 3) {
    name@en
    films: val(n)
  }
}
`)},tasks:[{text:"Run it with Ctrl Enter, and open Table.",isDone:()=>_r("prolific").length>0},{text:"Change first: 3 to 5, and run it again.",isDone:()=>_r("pr\
olific").length>=5}]},{title:"See",text:"Edges lead from node to node. Nested braces follow them, and a tilde follows an edge backwards.",action:{label:"Write t\
he next query",run:_n(`# What became of Kurosawa's films?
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
`)},tasks:[{text:"Run it, and open Graph.",isDone:()=>_r("kurosawa").length>0},{text:"Click on a node, or go to the graph with Tab and press an arrow key. The p\
anel shows everything about the node.",isDone:()=>ae.value?.kind==="selected"}]},{title:"Walk",text:"You need no query to look around. Explore begins with one n\
ode, and each click adds neighbours.",action:{label:"Open Explore",run:()=>F("explore")},tasks:[{text:"Find \u201CJohn Sturges\u201D, and show his films: press E, or clic\
k on director.film.",isDone:()=>An("expanded","John Sturges")},{text:"Which actors played for him and for Sergio Leone? Find \u201CSergio Leone\u201D, and ask how he is c\
onnected to John Sturges.",isDone:()=>An("connected","Sergio Leone")&&An("connected","John Sturges")}]},{title:"Change",text:"A change is written as facts: subj\
ect, predicate, object. This one adds you as a critic with a rating for a film.",action:{label:"Write the change",run:_n(`# Rate a film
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
`)},tasks:[{text:"Preview it with Ctrl Enter. Nothing is saved until you press Change data.",isDone:()=>/^Saved/.test(pe.value.message??"")},{text:"Press Ctrl K\
, and find \u201CYou\u201D in the graph.",isDone:()=>An("selected","You")}]},{title:"Look inside",text:"The plan shows what a query costs, and which index it us\
es.",action:{label:"Write a search",run:_n(`# Films with both words
{
  q(func: allofterms(name@en, "apollo men")) {
    name@en
    directed_by { name@en }
  }
}
`)},tasks:[{text:"Run it, and open Plan. The first step searches \u201Cby index\u201D.",isDone:()=>pe.value.text.includes("allofterms")&&pe.value.result!==void 0},
{text:"In Schema, choose name, and remove the index term. Do not apply it: without this index, the server would refuse the query.",isDone:()=>ae.value?.kind==="\
previewed"&&ae.value.subject.startsWith("name:")&&!ae.value.subject.includes("term")}]}],Oa="dragg.tour",it=bc(JSON.parse(localStorage.getItem(Oa)??"null")??{chapter:-1,
done:[]});it.subscribe(e=>localStorage.setItem(Oa,JSON.stringify(e)));var Ar=fc(()=>Re[it.value.chapter]);function Jt(e){ae.value=void 0,it.value={chapter:e<Re.
length?e:-1,done:[]}}gc(()=>{let e=Ar.value,{chapter:n,done:t}=it.value,r=e?.tasks.map((o,s)=>t[s]===!0||(s===0||t[s-1]===!0)&&o.isDone())??[];r.some((o,s)=>o!==
(t[s]??!1))&&(it.value={chapter:n,done:r})});function Ea(){let[e,n]=vc(""),t=B.value.has("director.film"),r=s=>{Jt(s);let{action:a}=Re[s];a?a.run():F("query")},o=()=>{n("Loading\u2026"),Ca().then(()=>r(0),
s=>n(s.message))};return ve("main",null,ve("section",{class:"panel","aria-label":"Tour"},ve("div",{class:"empty"},ve("h1",null,"From zero to your own query in f\
ive minutes"),t?ve("p",null,"Each step happens on the real pages. You can leave at any time."):ve("p",null,"The tour uses an example with about 1,150 films, the\
ir directors and some actors."," ",P.value.predicates.length>0&&"It adds them to your database, with the predicates that the page Schema then shows."),ve("ol",{
class:"chapters"},Re.map((s,a)=>ve("li",null,ve("button",{disabled:!t,onClick:()=>r(a)},a+1,". ",s.title),ve("span",{class:"dim"},s.text)))),t?ve("button",{class:"\
run",onClick:()=>r(0)},"Start"):ve("button",{class:"run",onClick:o},"Load the example and start"),e&&ve("p",{role:"status"},e))))}import{h as ce}from"../lib/preact.js";var Dn=async(e,n={})=>(await k("/admin",{type:"application/json",body:JSON.stringify({query:e,variables:n})})).data,La=async()=>D.value?Dn("{ users: queryUser {\
 name groups { name } } groups: queryGroup { name rules { predicate permission } } }"):null,Dr=(e,n)=>Dn(`mutation ($input: [Add${e}Input!]!) { add${e}(input: $\
input) { __typename } }`,{input:[n]}),Tt=(e,n,t)=>Dn(`mutation ($input: Update${e}Input!) { update${e}(input: $input) { __typename } }`,{input:{filter:{name:{eq:n}},
...t}}),Ra=(e,n)=>Dn(`mutation ($name: String!) { delete${e}(filter: { name: { eq: $name } }) { msg } }`,{name:n});var Fr=["none","alter","write","write, alter","read","read, alter","read, write","read, write, alter"];function Ma(){let e=K(La,10),{value:n,act:t}=e,[r,o]=[n?.
users.map(d=>d.name)??[],n?.groups.map(d=>d.name)??[]],s=(d,u,m)=>ce("span",{class:"item"},d,Ge.value&&ce("button",{"aria-label":`Remove ${d} from ${u}`,onClick:()=>confirm(
`Remove ${d} from ${u}?`)&&t(m)},"\xD7")),a=(d,u)=>r.includes(d)?Tt("User",d,{set:{password:u}}):Promise.reject(new Error(`There is no user ${d}.`)),i=(d,u)=>Ge.
value&&u!==(d==="User"?"groot":"guardians")&&ce(et,{name:u,effect:"This cannot be undone.",remove:()=>t(()=>Ra(d,u))}),l=n?.users.map(({name:d,groups:u})=>[d,u?.
map(m=>s(m.name,d,()=>Tt("User",d,{remove:{groups:[m]}}))),i("User",d)]),c=n?.groups.map(({name:d,rules:u})=>[d,d==="guardians"?"everything":u?.map(m=>s(`${m.predicate}\
: ${Fr[m.permission]}`,d,()=>Tt("Group",d,{remove:{rules:[m.predicate]}}))),i("Group",d)]);return n===null?ce(oe,{title:"Users",live:e},ce("p",{class:"panel not\
ice"},"The database has no access control, and so no users. The flag --access turns it on.")):ce(oe,{title:"Users",live:e},ce(ue,{title:"Users",columns:["Name",
"Groups","Action"],rows:l,empty:"None."},Ge.value?[ce(je,{action:"Add user",act:t,fields:[["Name",""],["Password",""]],change:(d,u)=>Dr("User",{name:d,password:u})}),
ce(je,{action:"Add to group",act:t,fields:[["User",["",...r]],["Group",["",...o]]],change:(d,u)=>Tt("User",d,{set:{groups:[{name:u}]}})}),ce(je,{action:"Set pas\
sword",act:t,fields:[["User",""],["Password",""]],change:a})]:ce("p",{class:"notice dim"},"Only guardians see and change other users.")),ce(ue,{title:"Groups",columns:[
"Name","Permissions","Action"],rows:c,empty:"None."},Ge.value&&[ce(je,{action:"Add group",act:t,fields:[["Name",""]],change:d=>Dr("Group",{name:d})}),ce(je,{action:"\
Set permission",act:t,fields:[["Group",["",...o]],["Predicate","name, or dgraph.all"],["Permission",["",...Fr.slice(1)]]],change:(d,u,m)=>Tt("Group",d,{set:{rules:[
{predicate:u,permission:Fr.indexOf(m)}]}})})]))}import{Fragment as Da,h as _}from"../lib/preact.js";import{h as lt}from"../lib/preact.js";var yc={query:"M4 5l4 5-4 5M10 15h6",graphql:"M10 3l6 3.5v7L10 17l-6-3.5v-7zM10 3L4 13.5h12z",explore:"M5 6a2 2 0 1 0 .01 \
0M15 5a2 2 0 1 0 .01 0M11 15a2 2 0 1 0 .01 0M7 8h6M6 10l4 5M14 9l-2 6",schema:"M3 5h14M3 10h14M3 15h9",data:"M4 5c0-2.7 12-2.7 12 0s-12 2.7-12 0v10c0 2.7 12 2.7\
 12 0V5M4 10c0 2.7 12 2.7 12 0",cluster:"M4 4h12v5H4zM4 11h12v5H4zM7 6.5h.1M7 13.5h.1",tour:"M10 3l2 5 5 2-5 2-2 5-2-5-5-2 5-2z"},ja=({name:e})=>lt("svg",{viewBox:"\
0 0 20 20","aria-hidden":"true"},lt("path",{d:yc[e]})),_a=()=>lt("svg",{viewBox:"0 0 24 24","aria-hidden":"true"},lt("path",{d:"M5 4h6.5a8 8 0 0 1 0 16H5z"}),lt(
"circle",{cx:"5",cy:"4",r:"2.4"}),lt("circle",{cx:"5",cy:"20",r:"2.4"}),lt("circle",{cx:"19.5",cy:"12",r:"2.4"}));import{h as ct,signal as hc,useEffect as qr,useMemo as wc,useRef as xc,useState as Ir}from"../lib/preact.js";var Nt=hc(!1);function Aa({entries:e,find:n}){let t=xc(
null),[r,o]=Ir(""),[s,a]=Ir([]),[i,l]=Ir(0),c=wc(e,[]),d=r.trim().toLowerCase(),m=[...c.filter(b=>`${b.label} ${b.detail}`.toLowerCase().includes(d)).slice(0,s.
length>0?8:50),...s];qr(()=>t.current?.showModal(),[]),qr(()=>{l(0);let b=setTimeout(()=>{(d.length>1?n(r).catch(()=>[]):Promise.resolve([])).then(a)},80);return()=>clearTimeout(
b)},[r]),qr(()=>document.getElementById(`found-${i}`)?.scrollIntoView({block:"nearest"}),[i]);let p=b=>{b&&(t.current?.close(),b.open())},N=b=>{let E={ArrowDown:1,
ArrowUp:-1}[b.key];if(E)l((i+E+m.length)%Math.max(m.length,1));else if(b.key==="Enter")p(m[i]);else return;b.preventDefault()};return ct("dialog",{class:"palett\
e",ref:t,"aria-label":"Find",onClose:()=>Nt.value=!1,onClick:b=>b.target===b.currentTarget&&t.current?.close()},ct("input",{role:"combobox","aria-expanded":"tru\
e","aria-controls":"found","aria-activedescendant":`found-${i}`,"aria-label":"Find a node, page or command",placeholder:"Find a node, page or command",value:r,onInput:b=>o(
b.currentTarget.value),onKeyDown:N}),ct("ul",{id:"found",role:"listbox","aria-label":"Found"},m.map((b,E)=>ct("li",{id:`found-${E}`,role:"option","aria-selected":E===
i,onClick:()=>p(b)},ct("b",{class:"cut"},b.label),ct("span",null,b.detail))),m.length===0&&ct("li",{role:"option","aria-selected":"false"},"Nothing found")))}function Fa({pages:e,current:n,tabs:t,addTab:r,children:o}){let s=Oe.value?Se.value.length>0?Dt(Se.value):"":"no response";return _(Da,null,Oe.value?Se.value.length>
0&&_(Ss,{all:Se.value}):_("div",{class:"strip",role:"alert"},_("b",null,"No response from ",location.host,".")," Your text is kept. Trying again every second."),
_("nav",{class:"pages","aria-label":"Pages"},_("a",{class:"logo",href:"#query","aria-label":"Dragg"},_(_a,null)),e.map(({name:a,title:i})=>_(Da,{key:a},a==="tou\
r"&&_("span",{class:"fill"}),_("a",{href:`#${a}`,"aria-current":n===a?"page":void 0},_(ja,{name:a}),i)))),_("header",{class:"top"},_("ul",{class:"tabs","aria-la\
bel":"Open queries"},t.map(a=>_("li",{class:a.isCurrent?"on":""},_("button",{class:"cut","aria-current":a.isCurrent?"true":void 0,onClick:a.open},a.name),t.length>
1&&_("button",{class:"close","aria-label":`Close ${a.name}`,onClick:a.close},"\xD7")))),_("button",{"aria-label":"New query",onClick:r},"+"),_("span",{class:"fi\
ll"}),_("button",{class:"find",onClick:()=>Nt.value=!0},"Find a node, page or command ",_("kbd",null,"Ctrl K")),D.value&&_("button",{onClick:Yr},"Log out ",D.value.
user),_("span",{class:`status ${s&&"lost"}`},_("i",null),_("span",null,location.hostname,", ",s||"connected"))),o)}import{h as Ve,signal as kc,useEffect as $c,useRef as Sc}from"../lib/preact.js";var Vt=kc(!1),Tc=[["Ctrl K","Find a node, page, predicate, saved query or comman\
d"],["Ctrl Enter","Run the query"],["Ctrl Space","Suggest words"],["Ctrl /","Turn lines into comments"],["Arrows","In a graph: follow an edge in that direction"],
["E or Enter","In a graph: show the neighbours of the selected node"],["H","In a graph: hide the selected node"],["+ \u2212 F","In a graph: zoom, and show every\
thing"],["Esc","Close, or select nothing"]];function qa(){let e=Sc(null);return $c(()=>e.current?.showModal(),[]),Ve("dialog",{ref:e,"aria-label":"Keys",onClose:()=>Vt.
value=!1},Ve("div",{class:"body"},Ve("h2",null,"Keys"),Ve("dl",{class:"keys"},Tc.map(([n,t])=>[Ve("dt",null,n),Ve("dd",null,t)])),Ve("form",{method:"dialog",class:"\
row"},Ve("button",{class:"framed"},"Close"))))}import{h as de,useRef as Nc}from"../lib/preact.js";function Ia(){let e=Nc(null),n=Ar.value;if(!n)return null;let{chapter:t,done:r}=it.value,o=n.tasks.every((i,l)=>r[l]),s=t===Re.length-1,a=()=>{Jt(t+1),e.current?.
focus()};return de("aside",{class:"tour panel","aria-label":"Tour"},de("div",{class:"head"},de("span",{class:"dim"},t+1," of ",Re.length),de("span",{class:"fill"}),
de("button",{"aria-label":"Leave the tour",onClick:()=>Jt(Re.length)},"\xD7")),de("div",{class:"steps",role:"status"},de("h2",null,n.title),de("p",null,n.text),
n.action&&de("button",{class:"framed",ref:e,onClick:n.action.run},n.action.label),de("ol",null,n.tasks.map((i,l)=>de("li",{class:r[l]?"done":""},de("i",{"aria-l\
abel":r[l]?"Done":"To do",role:"img"},r[l]?"\u2713":l+1),de("span",null,i.text)))),de("button",{class:o?"run":"",onClick:a},s?"Finish":o?`Next: ${Re[t+1].title}`:
"Skip this step")))}var Ht=[{name:"query",title:"Query",page:fa},{name:"graphql",title:"GraphQL",page:Jo},{name:"explore",title:"Explore",page:Po},{name:"schema",title:"Schema",page:Pa},
{name:"data",title:"Data",page:mo},{name:"cluster",title:"Cluster",page:Is},{name:"tour",title:"Tour",page:Ea}],Ga=[{name:"queries",title:"Queries",page:Ko},{name:"\
backups",title:"Backups",page:Eo},{name:"feeds",title:"Feeds",page:Lo},{name:"adapters",title:"Adapters",page:fs},{name:"users",title:"Users",page:Ma}];function Ec(){
let e=[...Ht,...Ga,{name:"node",title:"Node",page:Ho}].find(t=>t.name===se.value.page)??Ht[0];Oc(()=>{document.title=`${e.name==="query"?gr(X.value):e.title} \xB7 \
Dragg`});let n=U.value.map(t=>({name:gr(t),isCurrent:e.name==="query"&&t.id===X.value.id,open:()=>{Ue.value=t.id,F("query")},close:()=>ko(t.id)}));return dt(Fa,
{pages:Ht,current:Ht.includes(e)?e.name:"cluster",tabs:n,addTab:za},Xe.value?dt(Vo,null):dt(e.page,null),dt(Ia,null),Vt.value&&dt(qa,null),Nt.value&&dt(Aa,{entries:Lc,
find:Rc}))}function za(){me(""),F("query")}function Lc(){let e=[["Run the query","Ctrl \u21B5",()=>{_e()}],["New query","",za],["Show all keys","?",()=>Vt.value=
!0],["Light theme","",()=>tt.value="light"],["Dark theme","",()=>tt.value="dark"],["Theme of the system","",()=>tt.value="system"]],n=he.value.filter(r=>r.saved).
map(r=>({label:Me(r.text),detail:"saved query",open:()=>(me(r.text,r.values),F("query"))})),t=P.value.predicates.map(r=>({label:r.predicate,detail:Zt(r),open:()=>(me(
Hn(r.predicate)),F("query"))}));return[...[...Ht,...Ga].map(({name:r,title:o})=>({label:o,detail:"page",open:()=>F(r)})),...e.map(([r,o,s])=>({label:r,detail:o||
"command",open:s})),...n,...t]}async function Rc(e){return(await en(e)).map(({uid:t,label:r,type:o})=>({label:r,detail:o||t,open:()=>(ie.value="graph",F("explor\
e",{node:t}))}))}addEventListener("keydown",e=>{(e.ctrlKey||e.metaKey)&&e.key.toLowerCase()==="k"&&(e.preventDefault(),Nt.value=!0);let n=e.composedPath()[0];e.
key==="?"&&!n.isContentEditable&&!/^(INPUT|TEXTAREA|SELECT)$/.test(n.tagName)&&(Vt.value=!0)});function Wa(){let{page:e,parameters:n}=se.value,t=n.get("text");e!==
"query"||t===null||(me(t,JSON.parse(n.get("values")??"{}")),nn("query"))}Wa();addEventListener("hashchange",Wa);Cc(dt(Ec,null),document.body);cs();Pc(()=>{!Oe.value||
Xe.value&&!D.value||(ke().catch(()=>{}),Ds().catch(()=>{}))});Ts();
