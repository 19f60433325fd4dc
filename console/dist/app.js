import{effect as ol,h as Qe,render as al,useEffect as il}from"../lib/preact.js";var b=(e,t)=>({form:e,text:t}),Le={pagerank:b("pagerank(p, iterations: 20, damping: 0.85)","The nodes of the edges p, the most important first."),components:b("\
components(p)","The nodes of the edges p, each with the smallest uid that is connected to it."),strong_components:b("strong_components(p)","Like components, for\
 nodes that reach each other in the direction of p."),label_propagation:b("label_propagation(p, iterations: 10)","Communities, by the most frequent label of the\
 neighbors."),louvain:b("louvain(p, resolution: 1)","Communities with many edges p inside, and few between them."),triangles:b("triangles(p)","The nodes of the \
edges p, each with its number of triangles."),clustering:b("clustering(p)","The nodes of the edges p, each with the fraction of its pairs of neighbors that have\
 an edge."),distances:b("distances(p, from: 0x1)","The nodes that the edges p reach from a start, the nearest first."),betweenness:b("betweenness(p, samples: 10\
0)","The nodes of the edges p, each with the number of shortest paths through it.")},Fo=[["nodes",b("nodes: type(T)","Only these nodes belong to the graph, also\
 without edges."),Object.keys(Le)],["weight",b("weight: f","The facet with the weights of the edges."),["pagerank","label_propagation","louvain","distances"]],[
"directed",b("directed: false","Whether the direction of edges matters."),["pagerank","clustering","distances","betweenness"]],["iterations",b("iterations: 20",
"The maximum number of iterations."),["pagerank","label_propagation","louvain"]],["damping",b("damping: 0.85","The part of its rank that a node passes on."),["p\
agerank"]],["resolution",b("resolution: 1","A higher value finds smaller communities."),["louvain"]],["from",b("from: uid(v)","The start."),["distances"]],["dep\
th",b("depth: 3","The maximum number of edges from the start."),["distances"]],["samples",b("samples: 100","Estimates the result from the paths of so many nodes\
."),["betweenness"]]],lr=e=>Object.fromEntries(Fo.filter(t=>t[2].includes(e)).map(t=>[t[0],t[1]])),lt={eq:b("eq(p, a, b)","Nodes whose p equals one of the value\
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
p, [lon, lat])","Nodes whose polygon contains a point."),intersects:b("intersects(p, [[\u2026]])","Nodes whose polygon overlaps another one.")},un={first:b("fir\
st: 10","Only the first nodes."),offset:b("offset: 10","Skips nodes."),after:b("after: 0x2a","Only nodes with a greater uid."),orderasc:b("orderasc: p","Sorts b\
y a predicate, the smallest first."),orderdesc:b("orderdesc: p","Sorts by a predicate, the largest first.")},pn={"@filter":b("@filter(\u2026)","Keeps the nodes \
that fulfil a condition."),"@cascade":b("@cascade","Omits nodes that lack one of the fields."),"@normalize":b("@normalize","Returns one flat object for each pat\
h, with the fields that have another key."),"@recurse":b("@recurse(depth: 3)","Requests the same fields again below every edge."),"@groupby":b("@groupby(p)","Gr\
oups nodes by a value."),"@facets":b("@facets","Returns the facets of an edge.")},mn={uid:b("uid","The uid of the node."),count:b("count(p)","The number of valu\
es or edges."),expand:b("expand(_all_)","Every field of the node's types."),val:b("val(x)","The value of a variable for the node."),score:b("score()","The score\
 that the search or algorithm of the block has computed."),math:b("math(a + b)","A value that is computed from variables.")},Ve=["int","float","bigfloat","exact",
"year","month","day","hour","bool"],Go={lt:Ve,le:Ve,ge:Ve,gt:Ve,between:Ve,eq:[...Ve,"hash","term","fulltext","search","ngram","sha256"],anyofterms:["term"],allofterms:[
"term"],anyoftext:["fulltext","search"],alloftext:["fulltext","search"],search:["search"],ngram:["ngram"],regexp:["trigram"],match:["trigram"],near:["geo"],within:[
"geo"],contains:["geo"],intersects:["geo"]};function St(e,t){let n=Go[e];return!n||n.some(r=>t.includes(r))?void 0:n}var zo=[["comment",/#[^\n]*/y],["string",/"(?:[^"\\\n]|\\.)*"?/y],["variable",/\$\w*/y],["spread",/\.\.\.\s*\w*/y],["directive",/@(?=filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if|lang|index|reverse|count|upsert)\w+/y],
["language",/@[\w:.*-]*/y],["number",/-?\d+(?:\.\d+)?(?![\w.])/y],["word",/<~?[^>\n]*>?|~?<[^>\n]*>?|~?[\p{L}_][\p{L}\p{N}_.-]*|~|0x[0-9a-fA-F]+|\d[\w-]*/uy]],ct=new Set(
["has","eq","lt","le","gt","ge","between","anyofterms","allofterms","anyoftext","alloftext","ngram","regexp","match","near","within","contains","intersects","ui\
d_in","checkpwd","count","similar_to","nearest","search","highlight"]),cr=new Set(["uid","type","val","math","min","max","sum","avg","expand","len","distance","\
score","fuse"]);function ge(e){let t=[],n=[{place:"top",owner:"",argument:0,key:""}];for(let r=0;r<e.length;){if(/\s/.test(e[r])){r++;continue}let s=n.at(-1),[o,
a]=Wo(e,r,s),i={kind:o,text:a,from:r,to:r+a.length,place:s.place,role:""};r=i.to,o==="mark"?Bo(i,t,n):o==="word"&&(i.role=Qo(i,s,e)),o!=="comment"&&t.push(i)}return{
tokens:t,frames:n}}function Wo(e,t,n){if(e[t]==="/"&&n.owner==="regexp"){let r=/\/(?:[^/\\\n]|\\.)*\/?\w*/y;return r.lastIndex=t,["pattern",r.exec(e)[0]]}for(let[
r,s]of zo){s.lastIndex=t;let o=s.exec(e);if(o?.[0])return[r,o[0]]}return["mark",e[t]]}function Bo(e,t,n){let r=n.at(-1);switch(e.text){case"(":case"{":n.push(Jo(
e.text,t,r));break;case")":case"}":n.length>1&&n.pop();break;case",":r.argument++,r.key="";break;case":":r.key=t.at(-1)?.text??""}}function Jo(e,t,n){let r=t.at(
-1),s=r?.kind==="word"||r?.kind==="directive"?r.text.toLowerCase():(r?.kind==="language",""),o=i=>({place:i,owner:s,argument:0,key:""});if(e==="(")return n.place===
"top"?o(s==="schema"?"schema":"parameters"):s==="@filter"?o("filter"):s==="@groupby"?o("group"):r?.kind==="directive"||n.place==="directive"?o("directive"):n.place===
"blocks"?o("options"):n.place==="filter"&&r?.text==="("||n.place==="filter"&&/^(and|or|not)$/.test(s)?o("filter"):n.place==="body"&&!ct.has(s)&&!cr.has(s)?o("op\
tions"):o("arguments");if(/^(set|delete)$/.test(s)&&(n.place==="blocks"||n.place==="quads"))return o("quads");if(n.place==="quads"||n.place==="schema")return o(
n.place);if(n.place!=="top")return o(s==="query"&&n.owner==="upsert"||s==="mutation"?"blocks":"body");let a=t.findLast(i=>i.place==="top"&&(i.role==="keyword"||
i.text==="}"))?.text.toLowerCase();return o(a==="fragment"?"body":a==="schema"?"schema":"blocks")}function Qo(e,t,n){let r=/^\s*(\bas\b|[:({@]|)/.exec(n.slice(e.
to,e.to+40))?.[1],s=e.text.toLowerCase();switch(t.place){case"top":return/^(query|fragment|schema|upsert|mutation)$/.test(s)?"keyword":"block";case"blocks":return/^(as|var|shortest|set|delete|query|mutation)$/.
test(s)?"keyword":"block";case"options":return r===":"?"keyword":t.key==="func"||s==="score"&&r==="("?"function":/^order(asc|desc)$/.test(t.key)&&r!=="("?"predi\
cate":"";case"filter":return/^(and|or|not)$/.test(s)?"keyword":"function";case"arguments":return t.owner==="type"?"type":r==="("?"function":Object.hasOwn(Le,t.owner)?
r===":"?"keyword":t.key?"":"predicate":t.argument===0&&ct.has(t.owner)&&s!=="uid"?"predicate":"";case"group":return r==="("?"function":"predicate";case"body":return r===
":"||r==="as"?"alias":s==="as"?"keyword":r==="("&&(ct.has(s)||cr.has(s))?"function":s==="uid"?"keyword":"predicate";default:return""}}var Tt=e=>e.replace(/^[<~]+|>$/g,
"");function Nt(e){return[...(/^[^{]*?\bquery\b[^({]*\(([^)]*)\)/s.exec(e.replace(/#[^\n]*/g,""))?.[1]??"").matchAll(/(\$\w+)\s*:\s*(\w+)(!?)\s*(?:=\s*("(?:[^"\\]|\\.)*"|[^\s,]+))?/g)].
map(([,n,r,s,o])=>({name:n,type:r,required:s==="!",initial:o?.startsWith('"')?JSON.parse(o):o??""}))}var dt=e=>/^\s*(upsert\b|mutation\b|\{\s*(set|delete)\s*\{)/.
test(e.replace(/#[^\n]*/g,""));function we(e){let t=/^\s*#\s*(\S[^\n]*)/.exec(e)?.[1];return t?t.trim():dt(e)?"Change":/\bquery\s+(\w+)/.exec(e)?.[1]??ge(e).tokens.
find(r=>r.place==="blocks"&&r.role==="block")?.text??"Untitled"}var Vo=50;function Ct(e){let t=e.type==="uid"?"edge":e.type+(e.lang?"@":"");return[e.list&&e.type!=="uid"?`[${t}]`:t,...e.tokenizer??[],e.count?"count":""].filter(
Boolean).join(" ")}function ur(e,t,n){let r=e.slice(0,t),s=/(?:\.\.\.|[$@~]|<)?[\p{L}\p{N}_.]*$/u.exec(r)[0],o=t-s.length,a=ge(r.slice(0,o)),i=a.tokens.at(-1);if(i?.
kind==="string"&&i.to===o&&!/[^\\]"$/.test(i.text)||/#[^\n]*$/.test(r))return;let c=i!==void 0&&i.to===o,u=s.startsWith("@")?c&&i.kind==="word"?Yo(e):Me(pn):Ho(
a,e,n,s),d=s.toLowerCase(),f=u.filter(v=>v.label.toLowerCase().includes(d)||v.label.toLowerCase().startsWith(d));return f.sort((v,E)=>Number(E.label.toLowerCase().
startsWith(d))-Number(v.label.toLowerCase().startsWith(d))),{from:o,suggestions:f.slice(0,Vo)}}function Ho({tokens:e,frames:t},n,r,s){let o=t.at(-1),a=!t.some(i=>i.
place==="filter"||i.place==="body");if(s.startsWith("$"))return[...new Set(n.match(/\$\w+/g))].filter(i=>i!==s).map(i=>({label:i}));if(s.startsWith("..."))return dr(
n);switch(o.place){case"top":return[{label:"query",detail:"with variables",apply:`query name($a: string) {
  
}`},{label:"fragment",detail:"named fields",apply:`fragment name {
  
}`}];case"blocks":return[{label:"q(func: \u2026)",apply:"q(func: "},{label:"var(func: \u2026)",apply:"var(func: ",info:"A block that does not appear in the resu\
lt."}];case"options":return o.key==="func"?Me({...lt,...Le},"(").filter(i=>i.label!=="uid_in"):o.key.startsWith("order")?r.predicates.filter(i=>i.type!=="uid").
map(ut):o.key?[]:[...t.at(-2)?.place==="blocks"&&o.argument===0?[{label:"func",apply:"func: "}]:[],...Me(un,": ")];case"filter":return e.at(-1)?.text===")"?[{label:"\
and"},{label:"or"}]:[...Me(lt,"("),{label:"not"}];case"arguments":return Uo(o,a,n,r);case"group":return r.predicates.map(ut);case"body":return[...mr(r),...Me(mn),
...dr(n)];default:return[]}}function Uo(e,t,n,r){if(e.owner==="type"||e.owner==="expand")return[...e.owner==="expand"?[{label:"_all_"}]:[],...r.types.map(o=>({label:o.
name,detail:"type"}))];if(Object.hasOwn(Le,e.owner))return Ko(e,r);if(e.argument>0)return[];if(!ct.has(e.owner))return[...new Set([...n.matchAll(/([\w]+)\s+as\b/g)].
map(o=>o[1]))].map(o=>({label:o,detail:"variable"}));let s=r.predicates.filter(o=>!t||!St(e.owner,o.tokenizer??[]));return e.owner==="has"||e.owner==="count"?mr(
{...r,predicates:s}):s.filter(o=>o.type!=="uid").map(ut)}function Ko(e,t){if(e.key==="nodes")return Me(lt,"(").filter(r=>!/^(uid_in|search|nearest|fuse)$/.test(
r.label));if(e.key)return[];let n=t.predicates.filter(r=>r.type==="uid").map(ut);return e.argument===0?n:[...Me(lr(e.owner),": "),...n]}var pr=e=>/^~?[\w.-]+$/.
test(e)?e:`<${e}>`,ut=e=>({label:pr(e.predicate),detail:Ct(e)});function mr(e){let t=e.predicates.filter(n=>n.reverse).map(n=>({label:`~${pr(n.predicate)}`,detail:"\
edge backwards"}));return[...e.predicates.map(ut),...t,{label:"dgraph.type",detail:"[string]"}]}var dr=e=>[...e.matchAll(/\bfragment\s+(\w+)/g)].map(t=>({label:`\
...${t[1]}`,detail:"fragment"}));function Yo(e){return[...[...new Set(["en",...[...e.matchAll(/@([a-z]{2})\b/g)].map(n=>n[1])])].map(n=>({label:`@${n}`})),{label:"\
@.",detail:"any language"},{label:"@*",detail:"all languages"}]}var Me=(e,t="")=>Object.entries(e).map(([n,{form:r,text:s}])=>({label:n,detail:r,info:s,apply:r.
startsWith(`${n}(`)?`${n}(`:n+(t===": "?t:"")}));function fr(e,t,n){let r=ge(e).tokens.find(i=>i.from<=t&&t<i.to);if(!r)return;let s=r.text.toLowerCase(),o=r.role===
"predicate"?void 0:pn[s]??(r.role==="function"?lt[s]??Le[s]:void 0)??mn[s]??un[s],a=n.predicates.find(i=>i.predicate===Tt(r.text));return o?{from:r.from,to:r.to,
text:`${o.form}
${o.text}`}:a&&r.role==="predicate"?{from:r.from,to:r.to,text:`${a.predicate}: ${Ct(a)}`}:void 0}import{signal as Xo}from"../lib/preact.js";import{signal as gn}from"../lib/preact.js";var fn="dragg.session",A=gn(JSON.parse(sessionStorage.getItem(fn)??"null")??void 0);A.subscribe(e=>{e?sessionStorage.
setItem(fn,JSON.stringify(e)):sessionStorage.removeItem(fn)});var qe=gn(!1);function He(){return A.value?{"X-Dgraph-AccessToken":A.value.access}:{}}var je=gn(void 0),
gr=0,Zo=9*6e4;async function br(){return A.value?((je.value===void 0||gr<Date.now())&&(gr=Date.now()+Zo,je.value=await bn({refresh_token:A.value.refresh},"?oper\
ator=true").then(e=>e.access,()=>"")),je.value?{Authorization:`Bearer ${je.value}`}:{}):{}}async function vr(e,t,n){let r=await bn({userid:e,password:t,namespace:n});
A.value={user:e,namespace:n,...r},je.value=void 0,qe.value=!1}function yr(){A.value=void 0,qe.value=!0}async function hr(){let e=A.value;if(!e)return!1;try{return A.
value={...e,...await bn({refresh_token:e.refresh})},!0}catch{return A.value=void 0,!1}}async function bn(e,t=""){let r=await(await fetch(`/login${t}`,{method:"P\
OST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e)})).json();if(r.errors)throw new Error(r.errors[0].message);return{access:r.data.accessJWT,
refresh:r.data.refreshJWT}}var xe=Xo(!0),z=class extends Error{class;line;column;constructor(t,n={}){super(t),this.class=n.class??"",this.line=n.line??0,this.column=n.column??0}},vn=class extends Error{constructor(){
super(`no response from ${location.host}`)}};async function T(e,t={}){let n=await wr(e,t),r=await xr(n);kr(n,r)&&!e.startsWith("/v1/")&&await hr()&&(n=await wr(
e,t),r=await xr(n)),kr(n,r)&&!A.value&&(qe.value=!0);let s=$r(r)??Sr(n,r);if(s&&!(t.keepData&&r.data))throw s;return r}async function wr(e,t){let n=e.startsWith(
"/v1/")?await br():He();t.type&&(n["Content-Type"]=t.type);let r=t.method??(t.body===void 0?"GET":"POST");try{let s=await fetch(e,{method:r,headers:n,body:t.body,
signal:t.signal});return xe.value=!0,s}catch(s){throw t.signal?.aborted?s:(xe.value=!1,new vn)}}Object.defineProperty(BigInt.prototype,"toJSON",{value(){return JSON.
rawJSON(String(this))}});function ea(e,t,{source:n=""}={}){return typeof t=="number"&&!Number.isSafeInteger(t)&&/^-?\d+$/.test(n)?BigInt(n):t}async function xr(e){
let t=await e.text();try{let n=/^\/(query|mutate|graphql)/.test(new URL(e.url).pathname)&&/\d{16}/.test(t);return t===""?{}:JSON.parse(t,n?ea:void 0)}catch{return{
errors:[{message:t.slice(0,1e3)}]}}}function $r(e){let{errors:t}=e??{};return t?.[0]&&new z(t.map(n=>n.message).join(`
`),{...t[0].locations?.[0],...t[0].extensions})}function Sr(e,t){if(e.ok)return;let{code:n,message:r}=t??{};return new z(r??`the server returned status ${e.status}`,
{class:n})}function kr(e,t){return($r(t)??Sr(e,t))?.class==="unauthenticated"}function Tr(){let e=0;setInterval(()=>{e++,!document.hidden&&(!xe.value||e%5===0)&&
T("/health").catch(()=>{})},1e3)}var ta=16<<20;async function se(e,t={}){let n=t.explain?"explain=true":"debug=true&profile=true",r=await T(`/query?${n}&response-size=${ta}${t.timeout?`&query-t\
imeout=${t.timeout}`:""}`,{type:"application/json",body:JSON.stringify({query:e,variables:t.values??{}}),signal:t.signal}),s=r.extensions??{};return{data:r.data??
{},milliseconds:(s.server_latency?.total_ns??0)/1e6,plan:s.profile??s.explain??[],unknownPredicates:s.unknown_predicates??[]}}async function pt(e,t={}){let{data:n}=await se(
e,{values:t});return Object.values(n)[0]??[]}async function Nr(e,t){let{data:n,extensions:r}=await T("/mutate",{type:e.trimStart().startsWith("[")?"application/\
json":"application/rdf",body:e,signal:t}),s=r?.txn??{},o=s.preds??[];return{startTs:s.start_ts??0,hash:s.hash??"",keys:s.keys??[],preds:o,predicates:[...new Set(
o.map(a=>a.replace(/^\d+-\d+-/,"")))].sort(),edges:r?.metrics?.num_uids?.mutation_cost??0,uids:n.uids??{}}}async function yn(e,t){let n=e.hash?`&hash=${encodeURIComponent(
e.hash)}`:"",r=JSON.stringify({keys:e.keys,preds:e.preds});await T(`/commit?startTs=${e.startTs}${n}${t?"":"&abort=true"}`,{type:"application/json",body:r})}import{computed as Cr,signal as Pr}from"../lib/preact.js";var C=Pr({predicates:[],types:[]}),Se=Pr(!1),U=Cr(()=>new Map(C.value.predicates.map(e=>[e.predicate,e]))),Pt=e=>e.startsWith("dgraph.");async function ie(){let{
data:e}=await T("/query",{type:"application/dql",body:"schema {}"});C.value={predicates:(e.schema??[]).filter(t=>!Pt(t.predicate)),types:(e.types??[]).filter(t=>!Pt(
t.name))},Se.value=!0}function R(e){let[,t,n]=/^(~?)(.*)$/s.exec(e);return/^[\w.-]+$/.test(n)?e:`${t}<${n}>`}var Te=Cr(()=>{let e=n=>{let r=n.predicate.split(/[./]/).
at(-1),s=["name","title","label"].indexOf(r);return s>=0?s+(r===n.predicate?0:3):n.unique?6:7};return C.value.predicates.filter(n=>(n.type==="string"||n.type===
"default")&&e(n)<7).sort((n,r)=>e(n)-e(r)).map(n=>n.predicate)});function oe(e){for(let t of Te.value){let n=Object.keys(e).filter(a=>a===t||a.startsWith(`${t}@`)),
r=[...navigator.languages.map(a=>a.slice(0,2)),"en"],s=n.find(a=>a===t)??n.find(a=>r.some(i=>a.includes(`@${i}`)))??n[0],o=s&&e[s];if(o)return String(Array.isArray(
o)?o[0]:o)}return String(e.uid??"")}async function Ot(e,t=10,n){let r=e.trim();if(/^0x[0-9a-f]+$/i.test(r))return[{uid:r,label:r,type:"uid"}];let s=Te.value.slice(0,4).flatMap((l,c)=>na(l,r).map((u,d)=>`\
q${c}_${d}(func: ${u}, first: ${t}) { uid dgraph.type label: ${Ue(l)} }`));if(r===""||s.length===0)return[];let{data:o}=await se(`{ ${s.join(`
`)} }`,{signal:n}),a=new Map;for(let l of Object.values(o).flat())a.set(String(l.uid),hn(l));let i=l=>l.label.toLowerCase()===r.toLowerCase()?0:l.label.toLowerCase().
startsWith(r.toLowerCase())?1:2;return[...a.values()].sort((l,c)=>i(l)-i(c)||l.label.localeCompare(c.label)).slice(0,t)}function hn(e){let t=e.label??oe(e);return{
uid:String(e.uid),label:String(Array.isArray(t)?t[0]:t),type:wn(e)}}var wn=e=>String(e["dgraph.type"]?.[0]??""),Ue=e=>R(e)+(U.value.get(e)?.lang?"@en:.":"");function Ne(){
let e=Te.value[0];return e?`name: ${Ue(e)}`:"uid"}function na(e,t){let{lang:n,tokenizer:r=[]}=U.value.get(e),s=R(e)+(n?"@.":""),o=JSON.stringify(t),a=r.some(i=>i!==
"trigram")?[`eq(${s}, ${o})`]:[];return r.includes("trigram")&&t.length>=3?[...a,`regexp(${s}, /${t.replace(/[^\p{L}\p{N}\s]/gu,"\\$&")}/i)`]:r.includes("term")?
[...a,`allofterms(${s}, ${o})`]:r.includes("fulltext")?[...a,`alloftext(${s}, ${o})`]:a}function Or(e){let t=Ne(),n=e.predicates.filter(l=>l.type==="uid"),r=n.findLast(l=>l.count&&l.list)??n[0],s=e.predicates.find(l=>l.type==="datetime"),o=e.predicates.
find(l=>l.tokenizer?.includes("term")),a=[],i=(l,c)=>a.push({title:l,text:`# ${l}
{
${c}
}
`});if(r){let l=R(r.predicate);i(`Which nodes have the most ${r.predicate}?`,`  var(func: has(${l})) { n as count(${l}) }
  most(func: uid(n), orderdesc: val(n), first: 3) {
    ${t}
    count(${l})
    ${l} (first: 20) { ${t} }
  }`)}if(s){let l=R(s.predicate);i(`What has the latest ${s.predicate}?`,`  latest(func: has(${l}), orderdesc: ${l}, first: 10) {
    ${t}
    ${l}
  }`)}if(o){let l=R(o.predicate);i(`Search the words of ${o.predicate}`,`  found(func: anyofterms(${l}${o.lang?"@.":""}, "moon star"), first: 20) {
    ${t}
  }`)}if(a.length===0&&e.predicates[0]){let{predicate:l}=e.predicates[0];a.push({title:`Ten nodes with ${l}`,text:xn(l)})}return a.slice(0,3)}function xn(e){let n=U.
value.get(e)?.type==="uid"?`${R(e)} (first: 10) { ${Ne()} }`:Ue(e),r=Te.value[0]===e?"uid":Ne();return`# Ten nodes with ${e}
{
  nodes(func: has(${R(e)}), first: 10) {
    ${r}
    ${n}
  }
}
`}import{signal as ra}from"../lib/preact.js";var sa=500,ae=ra([]),oa=new Promise(e=>{let t=indexedDB.open("dragg",1);t.onupgradeneeded=()=>t.result.createObjectStore(
"queries",{keyPath:"text"}),t.onsuccess=()=>e(t.result),t.onerror=()=>e(void 0)});async function Er(){return(await oa)?.transaction("queries","readwrite").objectStore(
"queries")}async function Rr(){let e=(await Er())?.getAll();e&&(e.onsuccess=()=>ae.value=[...ae.value,...e.result].sort((t,n)=>n.at-t.at))}async function kn(e){
let t=ae.value.find(n=>n.text===e.text);await Lr({...e,at:Date.now(),saved:t?.saved})}async function Et(e,t,n){let r=ae.value.find(s=>s.text===e);await Lr({...r??
{text:e,values:t,at:Date.now()},saved:n})}async function Lr(e){let t=[e,...ae.value.filter(s=>s.text!==e.text)].sort((s,o)=>o.at-s.at),n=t.filter(s=>!s.saved).slice(
sa);ae.value=t.filter(s=>!n.includes(s));let r=await Er();r?.put(e);for(let s of n)r?.delete(s.text)}import{h as p,useEffect as ha,useRef as wa,useState as jt}from"../lib/preact.js";import{h as Ye,useEffect as Ar,useRef as $n}from"../lib/preact.js";import{signal as Mr}from"../lib/preact.js";var jr="dragg.theme",qr=matchMedia("(prefers-color-scheme: dark)"),Ie=Mr(localStorage.getItem(jr)??"system"),Ke=Mr(!1);
function Ir(){Ke.value=Ie.value==="dark"||Ie.value==="system"&&qr.matches,document.documentElement.dataset.theme=Ke.value?"dark":"light"}Ie.subscribe(e=>{localStorage.
setItem(jr,e),Ir()});qr.addEventListener("change",Ir);var le=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Rt({title:e,unit:t,colourName:n,times:r,values:s}){let o=$n(null),a=$n(void 0),i=$n([[],[]]);i.current=[r,s.map(c=>isNaN(c)?null:c)],Ar(()=>{let c=!0;return import("./charts.js").
then(({createChart:u})=>{!c||!o.current||(a.current=u(o.current,le(n),le("dim"),le("line")),a.current.set(...i.current))}),()=>{c=!1,a.current?.remove(),a.current=
void 0}},[Ke.value]),Ar(()=>a.current?.set(...i.current),[r]);let l=s.findLast(c=>!isNaN(c));return Ye("figure",null,Ye("figcaption",null,Ye("span",{class:"dim"},
e)," ",Ye("b",null,l===void 0?"\u2013":l<10?l.toFixed(1):Math.round(l))," ",Ye("span",{class:"dim"},t)),Ye("div",{ref:o,"aria-hidden":"true"}))}function ce(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=1e3&&n<t.length-1;n++)e/=1e3;return`${n===0||e>=100?Math.round(e):e.toFixed(1)} ${t[n]}`}function Lt(e){
return e<1?"less than a second":e<100?`${Math.round(e)} s`:e<6e3?`${Math.round(e/60)} min`:`${Math.round(e/3600)} h`}import{h as D,useMemo as pa,useState as Ur}from"../lib/preact.js";var Sn=async()=>(await T("/v1/tablets")).tablets;async function Dr(){let e=T("/v1/queries").catch(()=>({queries:[]})),[t,n,r,s,o,a,i]=await Promise.all([T("/v1/\
nodes"),T("/v1/groups"),Sn(),T("/v1/moves"),T("/v1/operations"),T("/v1/rebalance/plan"),T("/v1/topology")]);return{queries:(await e).queries,nodes:t.nodes,groups:n.
groups,tablets:r,moves:s.moves,operations:o.operations,plan:a,sites:i}}var be=(e,t,n={})=>T(`/v1/${t}`,{method:e,type:"application/json",body:JSON.stringify(n)}),
_r=(e,t)=>be("POST",`nodes/${e}/${t?"drain":"undrain"}`),Fr=(e,t)=>be("POST",`groups/${e}/leader`,{node:t}),Gr=(e,t)=>be("POST",`tablets/${encodeURIComponent(e.
predicate)}/move`,{group:t,namespace:e.namespace});function zr(e,t){let n=`tablets/${encodeURIComponent(e.predicate)}/pin`;return t?be("PUT",n,{group:e.group,namespace:e.
namespace}):be("DELETE",`${n}?namespace=${e.namespace}`)}var Wr=e=>be("POST",`tablets/${encodeURIComponent(e.predicate)}/join`,{namespace:e.namespace}),Br=e=>be(
"DELETE",`moves/${e}`),Jr=e=>be("DELETE",`queries/${e}`),Qr=()=>be("POST","rebalance/run"),Vr=async()=>await be("POST","nodes");import{computed as aa,signal as ia}from"../lib/preact.js";var mt=2,Tn=1,Ze=ia(void 0);async function Hr(){if(!A.value){Ze.value=void 0;return}let e="{ getCurrentUser { groups { name rules { predicate permission } } } }",
{data:t}=await T("/admin",{type:"application/json",body:JSON.stringify({query:e})}),n=t?.getCurrentUser?.groups??[],r=new Map;for(let s of n.flatMap(o=>o.rules??
[]))r.set(s.predicate,(r.get(s.predicate)??0)|s.permission);Ze.value=n.some(s=>s.name==="guardians")?void 0:r}function Ce(e,t){return Ze.value?(t===void 0?[...Ze.
value.values()]:[Ze.value.get(t)??0,Ze.value.get("dgraph.all")??0]).some(r=>(r&e)!==0):!0}var la=/^(localhost|.*\.localhost|127\..*|\[::1\])$/.test(location.hostname),
de=aa(()=>A.value?je.value===""?"Only guardians of namespace 0 can change the cluster.":"":la||location.protocol==="https:"?"":"Without access control, the clus\
ter can only be changed from the machine of a node.");import{h as Nn,useLayoutEffect as ca,useRef as da,useState as ua}from"../lib/preact.js";function Xe({label:e,count:t,height:n,header:r,role:s="table",render:o}){
let a=da(null),[i,l]=ua({top:0,height:600});ca(()=>{let f=()=>a.current&&l({top:a.current.scrollTop,height:a.current.clientHeight}),v=new ResizeObserver(f);return v.
observe(a.current),()=>v.disconnect()},[]);let c=Math.max(0,Math.floor(i.top/n)-10),u=Math.min(t,Math.ceil((i.top+i.height)/n)+10),d=[];for(let f=c;f<u;f++)d.push(
o(f));return Nn("div",{class:"grid",ref:a,role:s,"aria-label":e,"aria-rowcount":s==="table"?t:void 0,tabIndex:0,onScroll:f=>l({top:f.currentTarget.scrollTop,height:f.
currentTarget.clientHeight})},r,Nn("div",{role:"presentation",style:{height:`${c*n}px`}}),d,Nn("div",{role:"presentation",style:{height:`${Math.max(0,t-u)*n}px`}}))}var ma=[["predicate","Tablet"],["group","Group"],["bytes","Size"],["load","Requests a second"]];function Kr({state:e,act:t}){let[n,r]=Ur(""),[s,o]=Ur("bytes"),a=e.
groups.filter(c=>c.id>0),i=pa(()=>e.tablets.filter(u=>u.predicate.toLowerCase().includes(n.toLowerCase())&&!Pt(u.predicate)).sort((u,d)=>s==="predicate"?u.predicate.
localeCompare(d.predicate):Number(d[s]??0)-Number(u[s]??0)),[e.tablets,n,s]),l=D("div",{role:"row",class:"header tablet"},ma.map(([c,u])=>D("div",{role:"columnh\
eader",class:c==="bytes"||c==="load"?"number":"","aria-sort":s===c?c==="predicate"?"ascending":"descending":void 0},D("button",{onClick:()=>o(c)},u,s===c&&" \u2193"))));
return D("section",{class:"panel tablets","aria-label":"Tablets"},D("div",{class:"head"},D("h2",null,"Tablets"),D("input",{type:"search","aria-label":"Find a ta\
blet",placeholder:"Find a tablet",value:n,onInput:c=>r(c.currentTarget.value)}),D("span",{class:"dim"},i.length)),D(Xe,{label:"Tablets",count:i.length,height:33,
header:l,render:c=>D(fa,{key:i[c].predicate,tablet:i[c],groups:a.map(u=>u.id),act:t})}))}function fa({tablet:e,groups:t,act:n}){return D("div",{role:"row",class:"\
tablet"},D("div",{role:"cell"},D("code",null,e.predicate),e.predicate.includes("@")&&D("button",{"aria-label":`Join ${e.predicate} and the other parts`,disabled:de.
value!=="",onClick:()=>n(()=>Wr(e))},"Join parts")),D("div",{role:"cell"},t.length>1&&!e.moving_to?D("select",{"aria-label":`Group of ${e.predicate}`,disabled:de.
value!==""||e.pinned_to===e.group,value:e.group,onChange:r=>n(()=>Gr(e,Number(r.currentTarget.value)))},t.map(r=>D("option",null,r))):e.moving_to&&e.moving_to!==
e.group?`${e.group} \u2192 ${e.moving_to}`:e.group,(t.length>1||e.pinned_to>0)&&D("button",{"aria-label":`${e.pinned_to?"Unpin":"Pin"} ${e.predicate}`,title:e.pinned_to?
`Pinned to group ${e.pinned_to}`:"Keep it in this group",disabled:de.value!=="",onClick:()=>n(()=>zr(e,!e.pinned_to))},e.pinned_to?"Unpin":"Pin")),D("div",{role:"\
cell",class:"number"},e.bytes===null?"":ce(e.bytes)),D("div",{role:"cell",class:"number"},e.load?.toFixed(1)))}import{signal as ga}from"../lib/preact.js";var Yr=2e3,ba=10*6e4/Yr,Ae=ga([]),Mt;function va(e,t){let n={},r=[];for(let[,s,o,a]of e.matchAll(/^dragg_request_duration_seconds_(bucket|count)\{([^}]*)\} (\S+)$/gm)){
let i=/kind="(\w+)"/.exec(o)[1];s==="count"?n[i]=Number(a):i==="query"&&r.push([Number(/le="([^"]+)"/.exec(o)[1].replace("+Inf","Infinity")),Number(a)])}return{
at:t,counts:n,buckets:r}}function ya(e,t){let n=t.at-e.at,r=(...i)=>i.reduce((l,c)=>l+((t.counts[c]??0)-(e.counts[c]??0)),0)/n,s=t.buckets.map(([i,l],c)=>[i,l-(e.
buckets[c]?.[1]??0)]),o=s.at(-1)?.[1]??0,a=s.find(([,i])=>i>=o*.99);return{at:t.at,queries:r("query"),changes:r("mutate","commit"),p99:o>0?(a?.[0]??NaN)*1e3:NaN}}
function Zr(){let e=async()=>{if(document.hidden)return;let n=await fetch("/metrics",{headers:He()}).catch(()=>{});if(!n?.ok)return;let r=va(await n.text(),Date.
now()/1e3);Mt&&r.at-Mt.at<30&&(Ae.value=[...Ae.value,ya(Mt,r)].slice(-ba)),Mt=r};e();let t=setInterval(()=>{e()},Yr);return()=>clearInterval(t)}function Xr(){let[e,t]=jt(),[n,r]=jt(""),[s,o]=jt(""),a=wa("");a.current=s;let i=()=>Dr().then(u=>(t(u),o("")),u=>o(u instanceof z&&u.class==="denied"?"denied":
u.message));ha(()=>{i();let u=setInterval(()=>!document.hidden&&a.current!=="denied"&&void i(),2e3),d=Zr();return()=>{clearInterval(u),d()}},[]);let l=u=>{r(""),
u().then(i,d=>r(d.message))};if(s==="denied")return p("main",null,p("section",{class:"panel"},p("div",{class:"empty"},p("h1",null,"Cluster"),p("p",null,"Only op\
erators see the state of the cluster. Log in as a guardian of namespace 0."))));let c=Ae.value.map(u=>u.at);return p("main",{class:"cluster"},p("section",{class:"\
panel charts","aria-label":"Charts"},p("h1",{class:"hidden"},"Cluster"),p(Rt,{title:"Queries",unit:"a second",colourName:"n1",times:c,values:Ae.value.map(u=>u.queries)}),
p(Rt,{title:"99 % of queries take at most",unit:"ms",colourName:"n2",times:c,values:Ae.value.map(u=>u.p99)}),p(Rt,{title:"Changes",unit:"a second",colourName:"n\
3",times:c,values:Ae.value.map(u=>u.changes)}),p("p",{class:"small dim"},"of the node that serves this page, ",location.host)),de.value&&p("p",{class:"panel not\
ice dim"},de.value),n&&p("p",{class:"panel notice error",role:"alert"},n),s&&p("p",{class:"panel notice error",role:"alert"},s),e&&p(xa,{state:e,act:l}),e&&e.queries.
length>0&&p(Ta,{queries:e.queries,act:l}),e&&e.sites.topology.sites?.length?p(Na,{sites:e.sites}):null,e&&p(Kr,{state:e,act:l}))}function xa({state:e,act:t}){let{
nodes:n,groups:r,moves:s,operations:o,plan:a}=e,i=n.filter(d=>d.unresponsive).length,l=o.filter(d=>d.kind==="drain"&&d.state==="running"),c=o.filter(d=>d.kind===
"join"),u=r.length>2?[...a.notes,...a.waiting]:[];return p("section",{class:"panel","aria-label":"Groups"},p("div",{class:"head"},p("h2",null,i===0?"All nodes r\
espond":p("span",{class:"bad"},i," of ",n.length," nodes do not respond")),p("span",{class:"fill"}),n.length<=2?p(Sa,null):a.moves.length>0&&p("span",{class:"ro\
w"},p("span",{class:"dim",title:a.moves.map(d=>`${d.predicate}: ${d.reason}`).join(`
`)},"Planned moves:"," ",a.moves.map(d=>`${d.predicate} \u2192 group ${d.to}`).slice(0,2).join(", "),a.moves.length>2&&" \u2026"),p("button",{class:"framed",disabled:a.
blocked.length>0||de.value!=="",title:a.blocked.join(`
`),onClick:()=>t(()=>Qr())},"Rebalance"))),p("ul",{class:"groups"},r.map(d=>p(ka,{key:d.id,group:d,nodes:n.filter(f=>f.group===d.id),isOnly:r.length<=2,act:t})),
s.map(d=>p("li",{class:"row",key:d.id},p("code",null,d.predicate)," ",d.from===d.to?`is joined with its next part in group ${d.to}`:`moves from group ${d.from} \
to ${d.to}`,d.step&&`: ${d.step}, ${ce(d.bytes)}`,p("button",{disabled:de.value!=="",onClick:()=>t(()=>Br(d.id))},"Cancel"))),l.map(d=>p("li",{class:"row",key:d.
id},"Node ",d.node," is being drained. ",d.reason)),c.map(d=>p("li",{class:"row",key:d.id},p("code",null,d.predicate)," is being joined: ",d.reason)),u.map(d=>p(
"li",{class:"row small dim",key:d},"Rebalancing: ",d))))}function ka({group:e,nodes:t,isOnly:n,act:r}){return p("li",{class:"group"},p("b",null,e.id===0?"Zeros":
`Group ${e.id}`),p("ul",null,t.map(s=>p($a,{key:s.address,node:s,canDrain:s.kind==="alpha"&&!(n&&t.length===1),canLead:t.length>1&&s.kind==="alpha",act:r}))),e.
id>0&&p("span",{class:"dim"},e.tablets," tablets, ",ce(e.bytes)))}function $a({node:e,canDrain:t,canLead:n,act:r}){let s=[e.leader&&"leads",e.learner&&"learner",
e.draining&&"draining",e.unresponsive&&"does not respond"].filter(Boolean).join(", ");return p("li",{class:"row"},p("i",{class:`dot ${e.unresponsive?"off":""}`}),
p("span",null,e.kind," ",e.id)," ",p("span",{class:e.unresponsive?"bad":"dim"},s)," ",p("span",{class:"small dim"},e.address),n&&!e.leader&&!e.learner&&!e.unresponsive&&
p("button",{disabled:de.value!=="",onClick:()=>r(()=>Fr(e.group,e.id))},"Let lead"),t&&p("button",{disabled:de.value!=="",onClick:()=>r(()=>_r(e.id,!e.draining))},
e.draining?"End draining":"Drain"))}function Sa(){let[e,t]=jt("");return e===""?p("button",{class:"framed",onClick:()=>{Vr().then(n=>t(n.command),n=>t(n.message))}},
"Add a node\u2026"):p("code",{class:"command"},e)}function Ta({queries:e,act:t}){return p("section",{class:"panel","aria-label":"Running queries"},p("div",{class:"\
head"},p("h2",null,"Running queries")),p("ul",{class:"groups"},e.map(n=>p("li",{class:"row",key:n.id},p("code",{class:"cut",title:n.text},n.text.replace(/\s+/g,
" ")),p("span",{class:"fill"}),p("span",{class:"dim"},n.user," ",(n.age_ms/1e3).toFixed(1)," s, ",ce(n.memory_bytes)),p("button",{class:"danger",onClick:()=>t(()=>Jr(
n.id))},"Cancel")))))}function Na({sites:e}){return p("section",{class:"panel","aria-label":"Sites"},p("div",{class:"head"},p("h2",null,"Sites")),p("ul",{class:"\
groups"},e.topology.sites.filter(t=>!t.removed).map(t=>{let n=e.progress?.find(s=>s.site===t.name),r=n?.received?Math.max(0,Math.round((Date.now()-Date.parse(n.
received))/1e3)):void 0;return p("li",{class:"row",key:t.id},p("i",{class:`dot ${n?.error?"off":""}`}),p("b",null,t.name),p("span",{class:"dim"},t.name===e.site?
"this cluster":`${n?.merged.toLocaleString("en")??0} values and edges merged`,r!==void 0&&`, ${r} s behind`,t.leaving&&", leaving"),n?.error&&p("span",{class:"b\
ad"},n.error))})))}import{h as _,useEffect as za,useState as Ts}from"../lib/preact.js";import{h as P,useEffect as ts,useRef as ns,useState as De}from"../lib/preact.js";function et(e,t,n="text/plain"){let r=document.createElement("a");r.href=URL.createObjectURL(t instanceof Blob?t:new Blob([t],{type:n})),r.download=e,r.click(),
setTimeout(()=>URL.revokeObjectURL(r.href),1e4)}var es=2e8;function rs(e,t,n,r){let s=new Worker("/ui/dist/importer.js",{type:"module"}),o={kind:"start",file:e,type:t,isDryRun:n,headers:He()};return s.onmessage=
({data:a})=>r(a),s.postMessage(o),()=>s.terminate()}function ss(){let[e,t]=De(),[n,r]=De(!1),[s,o]=De(),a=ns(null);return Ce(mt)?e&&s!==void 0?P(Pa,{file:e,type:s,
again:()=>(o(void 0),t(void 0))}):P("div",{class:`import ${n?"over":""}`,onDragOver:i=>(i.preventDefault(),r(!0)),onDragLeave:()=>r(!1),onDrop:i=>(i.preventDefault(),
r(!1),t(i.dataTransfer?.files[0]))},P("p",null,"Drop a file here: CSV, JSON, N-Quads, Turtle or GraphML, also compressed."),P("button",{class:"framed",onClick:()=>a.
current?.click()},"Choose a file"),P("input",{ref:a,type:"file",hidden:!0,"aria-label":"File",onChange:i=>t(i.currentTarget.files?.[0])}),e&&e.size>es&&P("p",null,
"This file has ",ce(e.size),". Load it with the command, which is faster: ",P("code",null,"dragg live -f ",e.name)),e&&e.size<=es&&P(Ca,{file:e,start:o})):P("p",
{class:"import dim"},"You may read data, but not change it.")}function Ca({file:e,start:t}){let[n,r]=De(),[s,o]=De("");ts(()=>(r(void 0),rs(e,"",!0,r)),[e]);let a=n?.
plan;return P("div",{class:"chosen"},P("h2",null,e.name,", ",ce(e.size)),n?.error&&P("p",{class:"bad"},n.error),!a&&!n?.error&&P("p",{role:"status"},"Checking t\
he file\u2026"),a&&P("p",null,a.records.toLocaleString("en")," records, ",a.file.slice(e.name.length+2),"."),a?.predicates&&P("p",{class:"dim"},"New predicates.\
 Their types follow from all values; define them in Schema to choose others."),a?.predicates&&P("pre",{class:"mono",tabIndex:0,"aria-label":"New predicates"},a.
predicates.join(`
`)),a?.notes?.map(i=>P("p",{class:"warn"},i)),a?.notes?.some(i=>i.includes(" --"))&&P("p",{class:"dim"},"The flags are those of ",P("code",null,"dragg live -f ",
e.name),"."),a?.file.includes(": table ")&&P("label",{class:"row"},"Type of the new nodes ",P("input",{value:s,onInput:i=>o(i.currentTarget.value)})),a&&P("butt\
on",{class:"run",onClick:()=>t(s)},"Import"))}function Pa({file:e,type:t,again:n}){let[r,s]=De(),[o,a]=De(!1),i=ns(Date.now()).current,l=o||r?.isDone===!0;ts(()=>l?
void ie():rs(e,t,!1,s),[l]);let{facts:c=0,skipped:u=[],notes:d=[],error:f="",counts:v,plan:E}=r??{},g=(Date.now()-i)/1e3,O=v&&E?.records?(v.loaded+v.skipped)/E.
records:0,m=w=>w.toLocaleString("en");return P("div",{class:"import"},P("h2",null,e.name),P("progress",{"aria-label":`Import of ${e.name}`,value:O}),P("p",{role:"\
status"},m(c)," ",l?`facts imported in ${g.toFixed(1)} s`:`facts, ${m(Math.round(c/g))} a second`,!l&&O>.05&&`, ${Lt(g*(1-O)/O)} left`,".",o&&" Stopped; the ser\
ver may have stored some more.",r?.isDone&&!f&&v&&` ${m(v.records)} records read = ${m(v.loaded)} loaded + ${m(v.skipped)} skipped.`),f&&P("p",{class:"bad"},f),
d.map(w=>P("p",{class:"warn"},w)),u.length>0&&P("p",{class:"warn"},u.length," skipped. The first: ",u[0].reason," ",P("button",{onClick:()=>et("skipped.txt",u.map(
w=>`# ${w.reason}
${w.text}
`).join(""))},"Save them")),P("div",{class:"row"},!l&&P("button",{onClick:()=>a(!0)},"Stop"),l&&P("button",{class:"framed",onClick:n},"Import another file")))}import{h as $,useEffect as Ia,useState as vt}from"../lib/preact.js";var Oa=e=>typeof e=="object"&&e!==null&&!Array.isArray(e),qt=e=>typeof e=="number"||typeof e=="bigint";function tt(e){let t=Array.isArray(e)?e:[e];return t.every(
n=>Oa(n)&&!("coordinates"in n))?t:[]}function Cn(e){let t=new Map,n=(r,s)=>{for(let[o,a]of Object.entries(r)){let i=a===null?[]:tt(a);if(i.length===0)continue;let l=[
...s,o];if(t.set(JSON.stringify(l),l),l.length<20)for(let c of i)n(c,l)}};return n(e,[]),[...t.values()].sort((r,s)=>r.length-s.length)}function os(e){let t=Cn(
e);return t.find(n=>as(e,n).reduce((r,s)=>r+s.nodes.length,0)>1)??t[0]??[]}function as(e,t){let n=[{parent:void 0,nodes:[e]}];for(let r of t)n=n.flatMap(({nodes:s})=>s.
map(o=>({parent:o,nodes:o[r]==null?[]:tt(o[r])})));return n}function is(e,t,n,r){let s=as(e,t),o=new Set;for(let u of s.flatMap(d=>d.nodes))for(let d of Object.
keys(u))(d!=="uid"||n)&&o.add(d);let a=[...o],i=t.length>1&&s.filter(u=>u.nodes.length>0).length>1,l=s.flatMap(({parent:u,nodes:d})=>d.map(f=>[...i?[r(u)]:[],...a.
map(v=>Ea(f[v]))]));return{columns:(i?[t.at(-2),...a]:a).map((u,d)=>({name:u,isNumber:l.some(f=>f[d]!=null)&&l.every(f=>f[d]==null||qt(f[d]))})),rows:l}}function Ea(e){
if(e==null||qt(e)||typeof e=="boolean")return e;let t=tt(e);return t.length>0?t.length:Array.isArray(e)?e.map(B).join(", "):B(e)}function B(e){return e==null?"":
typeof e=="object"?JSON.stringify(e):String(e).replace(/^(\d{4}-\d\d-\d\d)T00:00:00Z$/,"$1")}function ls(e,t,n){let r=(s,o)=>{if(s==null||o==null)return s==null?
o==null?0:1:-1;let a=qt(s)&&qt(o)?+(s>o)-+(s<o):String(s).localeCompare(String(o),void 0,{numeric:!0});return n?-a:a};return[...e].sort((s,o)=>r(s[t],o[t]))}function Pn(e){
let t=n=>{let r=typeof n=="string"&&/^(\s*[-=+@＝＋－＠]|[\t\r])/.test(n)?`'${n}`:B(n);return/[",;\t\r\n]/.test(r)?`"${r.replaceAll('"','""')}"`:r};return[e.
columns.map(n=>n.name),...e.rows].map(n=>n.map(t).join(",")).join(`
`)}var ft={nodes:new Map,edges:new Map},ue=e=>e.type||e.edge||"node";function It(e,t,n){return t.startsWith("~")?{from:n,to:e,name:t.slice(1)}:{from:e,to:n,name:t}}
function On(e,t,n){let r=new Map(e.nodes),s=new Map(e.edges);for(let a of t){let i=r.get(a.uid),l=a.label!==a.uid?a.label:i?.label??a.label;r.set(a.uid,{...a,label:l,
type:a.type||(i?.type??""),edge:i?.edge||a.edge})}let o=new Map;for(let a of s.values())o.set(`${a.from} ${a.to}`,a);for(let a of n){let i=o.get(`${a.to} ${a.from}`);
i&&i.name!==a.name||a.from===a.to||(s.set(`${a.from} ${a.name} ${a.to}`,a),o.set(`${a.from} ${a.to}`,a))}return{nodes:r,edges:s}}function At(e,t){let n=new Map,
r=[],s=(o,a)=>{let i=String(o.uid??"");if(i){let l=t(o),c=n.get(i),u=o["dgraph.type"]?.[0]??"";n.set(i,{uid:i,label:l===i&&c?c.label:l,type:u||(c?.type??""),edge:c?.
edge||a})}for(let[l,c]of Object.entries(o))for(let u of c===null?[]:tt(c))s(u,l.replace(/^~/,"")),i&&u.uid&&r.push(It(i,l,String(u.uid)))};for(let[o,a]of Object.
entries(e))for(let i of tt(a))s(i,o);return On(ft,[...n.values()],r)}function cs(e,t){return{nodes:new Map([...e.nodes].filter(([n])=>n!==t)),edges:new Map([...e.
edges].filter(([,n])=>n.from!==t&&n.to!==t))}}function ds(e,t,n){let r=new Map;for(let{from:i,to:l}of e.edges.values())for(let c of[i,l])r.set(c,(r.get(c)??0)+1);
let s=[...e.nodes.values()].sort((i,l)=>(r.get(l.uid)??0)-(r.get(i.uid)??0)).slice(0,t),o=new Map(s.map(i=>[i.uid,i])),a=[...e.edges].filter(([,i])=>o.has(i.from)&&
o.has(i.to)).slice(0,n);return{nodes:o,edges:new Map(a)}}function Dt(e){let t=new Map;for(let n of e.nodes.values())t.set(ue(n),(t.get(ue(n))??0)+1);return[...t].
sort((n,r)=>r[1]-n[1])}var En=25,gt=()=>`uid dgraph.type ${Te.value.slice(0,3).map((e,t)=>`label${t}: ${Ue(e)}`).join(" ")}`;function _e(e,t=""){let n=e.label0??e.label1??e.label2??oe(
e);return{uid:String(e.uid),label:String(Array.isArray(n)?n[0]:n),type:wn(e),edge:t.replace(/^~/,"")}}function Rn(e){return e.filter(t=>t.type==="uid").flatMap(
t=>t.reverse?[t.predicate,`~${t.predicate}`]:[t.predicate])}async function Ln(e){let t=C.value.predicates.filter(l=>l.type!=="password"),n=t.filter(l=>l.type!==
"uid").map(l=>`${R(l.predicate)}${l.lang?"@*":""}`),r=Rn(t),s=r.map((l,c)=>`e${c}: count(${R(l)})`),[o]=await pt(`{ node(func: uid(${e})) { uid dgraph.type ${[...n,
...s].join(`
`)} } }`),a=o??{uid:e},i=l=>l!=="uid"&&l!=="dgraph.type"&&!/^e\d+$/.test(l);return{node:{..._e(a),label:hn(a).label},types:a["dgraph.type"]??[],values:Object.entries(
a).filter(([l])=>i(l)),edges:r.flatMap((l,c)=>Number(a[`e${c}`]??0)>0?[[l,Number(a[`e${c}`])]]:[])}}async function ms(e,t,n=0){if(t.length===0)return{nodes:[],edges:[]};
let r=t.map((a,i)=>`e${i}: ${R(a)} (first: ${En}, offset: ${n}) { ${gt()} }`),[s]=await pt(`{ node(func: uid(${e})) { ${r.join(`
`)} } }`),o=t.flatMap((a,i)=>[s?.[`e${i}`]??[]].flat().map(l=>({name:a,node:l})));return{nodes:o.map(({name:a,node:i})=>_e(i,a)),edges:o.map(({name:a,node:i})=>It(
e,a,String(i.uid)))}}async function _t(e){return(await pt(`{ nodes(func: uid(${e.join(", ")})) { ${gt()} } }`)).map(n=>_e(n))}var Ra=200,us=12;function ps(e,t,n,r){
let s=Rn(C.value.predicates).map(R).join(`
    `);return`{
  path as shortest(from: ${e}, to: ${t}, numpaths: ${n}, depth: ${r}) {
    ${s}
  }
  nodes(func: uid(path)) { ${Ne()} }
}`}async function fs(e,t){let n=(await se(ps(e,t,1,us))).data._path_?.[0],r=Number(n?._weight_??us),s=ps(e,t,Ra,r);if(!n)return{nodes:[],edges:[],text:s};let o=((await se(
s)).data._path_??[]).flatMap(La),a=[...new Set(o.flatMap(i=>[i.from,i.to]))];return{nodes:await _t(a),edges:o,text:s}}function La(e){let t=[];for(let n=e;n;){let r=Object.
entries(n).find(([,s])=>typeof s=="object"&&s!==null);if(!r)break;t.push(It(String(n.uid),r[0],String(r[1].uid))),n=r[1]}return t}async function gs(){let e=C.value.
types.map(r=>r.name);if(e.length===0)return[];let{data:t}=await se(`{ ${e.map((r,s)=>`t${s}(func: type(${R(r)})) { count(uid) }`).join(`
`)} }`);return e.map((r,s)=>[r,Number(t[`t${s}`]?.[0]?.count??0)]).filter(([,r])=>r>0).sort((r,s)=>s[1]-r[1])}async function bs(e){let t=Rn(C.value.predicates).
slice(0,20),n=t.map((a,i)=>`c${i} as count(${R(a)})`).join(`
`),r=t.map((a,i)=>`c${i}`).join(" + "),s=t.length>0?"orderdesc: val(n), ":"";return(await pt(`{
  ${t.length>0?`var(func: type(${R(e)})) { ${n} n as math(${r}) }`:""}
  nodes(func: ${t.length>0?"uid(n)":`type(${R(e)})`}, ${s}first: 12) { ${gt()} }
}`)).map(a=>({uid:String(a.uid),label:_e(a).label,type:e}))}var vs=e=>({uid:"_:new",startTs:0,types:e?[e]:[],values:{},edges:{}}),nt=e=>e.replace(/@[\w-]*$/,""),Ma=200;async function bt(e){let t=C.value.predicates.filter(
a=>a.type!=="password"),n=t.map((a,i)=>a.type==="uid"?`e${i}: ${R(a.predicate)} (first: ${Ma}) { ${gt()} }`:R(a.predicate)+(a.lang?"@*":"")),{data:r,extensions:s}=await T(
"/query",{type:"application/dql",body:`{ node(func: uid(${e})) { dgraph.type ${n.join(`
`)} } }`}),o={uid:e,startTs:s.txn.start_ts,types:[],values:{},edges:{}};for(let[a,i]of Object.entries(r.node[0]??{})){let l=/^e(\d+)$/.exec(a);a==="dgraph.type"?
o.types=i:l?o.edges[t[Number(l[1])].predicate]=[i].flat().map(c=>({uid:String(c.uid),label:_e(c).label,type:_e(c).type})):o.values[a]=[i].flat().map(c=>typeof c==
"object"?JSON.stringify(c):String(c))}return o}function ys(e){let t=new Set([...Object.keys(e.values).map(nt),...Object.keys(e.edges)]);for(let n of C.value.types)
if(e.types.includes(n.name))for(let{name:r}of n.fields)t.add(r);return[...t].flatMap(n=>U.value.get(n)??[]).sort((n,r)=>+(n.type==="uid")-+(r.type==="uid"))}function jn(e,t){
let n=t.uid.startsWith("_:")?t.uid:`<${t.uid}>`,r=[],s=[];for(let o of new Set([...Object.keys(e.values),...Object.keys(t.values)])){let[a,i]=[e.values[o]??[],(t.
values[o]??[]).filter(d=>d!=="")],l=nt(o),c=o.slice(l.length),u=U.value.get(l)?.list;if(u)for(let d of a)i.includes(d)||r.push(`${n} <${l}> ${JSON.stringify(d)}\
 .`);!u&&a.length>0&&i.length===0&&r.push(`${n} <${o}> * .`);for(let d of i)a.includes(d)||s.push(`${n} <${l}> ${JSON.stringify(d)}${c} .`)}for(let o of new Set(
[...Object.keys(e.edges),...Object.keys(t.edges)])){let[a,i]=[e.edges[o]??[],t.edges[o]??[]].map(l=>l.map(c=>c.uid));for(let l of a)i.includes(l)||r.push(`${n} \
<${o}> <${l}> .`);for(let l of i)a.includes(l)||s.push(`${n} <${o}> <${l}> .`)}for(let o of t.types)(!e.types.includes(o)||t.uid.startsWith("_:"))&&s.push(`${n}\
 <dgraph.type> ${JSON.stringify(o)} .`);for(let o of e.types)t.types.includes(o)||r.push(`${n} <dgraph.type> ${JSON.stringify(o)} .`);return{remove:r,set:s}}function hs(e,t,n){
let r={...n,values:{},edges:{},types:Mn(!0,String,e.types,t.types,n.types)};for(let s of Object.keys({...n.values,...t.values})){let o=U.value.get(nt(s))?.list===
!0;r.values[s]=Mn(o,String,e.values[s],t.values[s],n.values[s])}for(let s of Object.keys({...n.edges,...t.edges})){let o=U.value.get(s)?.list===!0;r.edges[s]=Mn(
o,a=>a.uid,e.edges[s],t.edges[s],n.edges[s])}return r}function Mn(e,t,n=[],r=[],s=[]){let[o,a]=[new Set(n.map(t)),new Set(r.map(t))],i=r.filter(u=>!o.has(t(u)));
if(!e&&i.length>0)return i;let l=new Set(i.map(t));return[...s.filter(u=>!l.has(t(u))&&(a.has(t(u))||!o.has(t(u)))),...i]}async function ws(e,t){let{remove:n,set:r}=jn(
e,t),s=e.startTs>0?`&startTs=${e.startTs}`:"",{data:o}=await T(`/mutate?commitNow=true${s}`,{type:"application/rdf",body:`{ delete {
${n.join(`
`)}
} set {
${r.join(`
`)}
} }`});return o.uids.new??t.uid}async function xs(e){let t=[...Object.keys(e.values).map(nt),...Object.keys(e.edges),"dgraph.type"].map(n=>`<${e.uid}> <${n}> * \
.`);await T("/mutate?commitNow=true",{type:"application/rdf",body:`{ delete {
${[...new Set(t)].join(`
`)}
} }`})}import{h as Fe,useEffect as ja,useId as qa,useState as qn}from"../lib/preact.js";function rt({label:e,choose:t}){let n=qa(),[r,s]=qn(""),[o,a]=qn(),[i,l]=qn(0);ja(()=>{if(r.trim()===""){a(void 0);return}let d=new AbortController,f=setTimeout(
()=>{Ot(r,10,d.signal).then(v=>{d.signal.aborted||(a(v),l(0))},()=>{})},60);return()=>{clearTimeout(f),d.abort()}},[r]);let c=d=>{d&&(s(""),t(d))},u=d=>{let f=o?.
length??0;if(d.key==="ArrowDown"||d.key==="ArrowUp")l((i+(d.key==="ArrowDown"?1:-1)+f)%Math.max(1,f));else if(d.key==="Enter")c(o?.[i]);else if(d.key==="Escape")
s("");else return;d.preventDefault()};return Fe("div",{class:"search"},Fe("input",{type:"text",role:"combobox","aria-label":e,placeholder:`${e}\u2026`,"aria-exp\
anded":o!==void 0,"aria-controls":n,"aria-activedescendant":o?.length?`${n}-${i}`:void 0,value:r,onInput:d=>s(d.currentTarget.value),onKeyDown:u}),Fe("ul",{id:n,
role:"listbox","aria-label":"Nodes",hidden:o===void 0},o?.map((d,f)=>Fe("li",{id:`${n}-${f}`,role:"option","aria-selected":f===i,onClick:()=>c(d)},Fe("span",{class:"\
cut"},d.label)," ",Fe("span",{class:"dim"},d.type||d.uid))),o?.length===0&&Fe("li",{role:"option","aria-selected":"false",class:"dim"},"No name contains \u201C",
r,"\u201D")))}function ks({initial:e,saved:t,deleted:n}){let[r,s]=vt(e),[o,a]=vt(e),[i,l]=vt({}),[c,u]=vt(""),[d,f]=vt([]);Ia(()=>{s(e),a(e),l({})},[e]);let{remove:v,set:E}=jn(
r,o),g=new Set([...v,...E].map(h=>h.split(" ")[1])).size,O=[...new Set([...ys(o),...C.value.predicates.filter(h=>d.includes(h.predicate))])],m=C.value.predicates.
filter(h=>!O.includes(h)&&h.type!=="password"),w=async()=>{u("");try{let h=await ws(r,o);l({}),t(h)}catch(h){if(!(h instanceof z&&["aborted","conflict"].includes(
h.class))||o.uid==="_:new"){u(h.message);return}let Re=await bt(o.uid),_o=Object.keys({...r.values,...Re.values}).filter(it=>String(r.values[it])!==String(Re.values[it]));
l(Object.fromEntries(_o.map(it=>[it,Re.values[it]??[]]))),s(Re),a(hs(r,o,Re)),u("Someone else has changed this node. Check the marked values, and save again.")}},
S=(h,V)=>a({...o,values:{...o.values,[h]:V}}),$e=(h,V)=>a({...o,edges:{...o.edges,[h]:V}}),dn=()=>{xs(r).then(n,h=>u(h.message))};return $("form",{class:"node-f\
orm",onSubmit:h=>(h.preventDefault(),void w())},$("div",{class:"scroll fields"},$("label",null,$("span",null,"type"),$("input",{value:o.types.join(" "),list:"ty\
pes",onChange:h=>a({...o,types:h.currentTarget.value.split(/\s+/).filter(Boolean)})})),$("datalist",{id:"types"},C.value.types.map(h=>$("option",null,h.name))),
O.map(h=>h.type==="uid"?$(Fa,{key:h.predicate,name:h.predicate,nodes:o.edges[h.predicate]??[],isList:h.list===!0,change:V=>$e(h.predicate,V)}):Aa(h,o).map(V=>$(
Da,{key:V,field:V,predicate:h,values:o.values[V]??[],theirs:i[V],change:Re=>S(V,Re)}))),m.length>0&&$("select",{"aria-label":"Add a field",value:"",onChange:h=>f(
[...d,h.currentTarget.value])},$("option",{value:""},"Add a field\u2026"),m.map(h=>$("option",null,h.predicate)))),c&&$("p",{class:"notice bad",role:"alert"},c),
$("div",{class:"bar"},$("button",{class:"run",disabled:g===0},"Save",g>0&&` ${g} ${g===1?"change":"changes"}`),$("button",{type:"button",disabled:g===0,onClick:()=>a(
r)},"Undo"),$("span",{class:"fill"}),o.uid!=="_:new"&&$("button",{type:"button",class:"danger",onClick:()=>confirm(`Delete all values and edges of ${o.uid}?`)&&
dn()},"Delete\u2026")))}function Aa(e,t){let n=Object.keys(t.values).filter(r=>nt(r)===e.predicate);return n.length>0?n:[e.lang?`${e.predicate}@en`:e.predicate]}
function Da({field:e,predicate:t,values:n,theirs:r,change:s}){let o=!Ce(mt,t.predicate),a=o?`You may read ${t.predicate}, but not change it.`:void 0,i=(u,d)=>$(
_a,{label:d,type:t.type,isFixed:o,value:n[u]??"",change:f=>s(Object.assign([...n],{[u]:f}))}),l=$("span",null,e," ",$("i",{class:"small dim"},t.type)),c=r&&$("e\
m",{class:"warn"},"Now: ",r.join(", ")||"deleted");return t.list?$("div",{class:"edges",role:"group","aria-label":e,title:a},l,$("ul",null,[...n,""].map((u,d)=>$(
"li",{key:d},i(d,d<n.length?`${e} ${d+1}`:`Add to ${e}`)))),c):$("label",{title:a},l,i(0),c)}function _a({label:e,type:t,isFixed:n,value:r,change:s}){return t===
"bool"?$("select",{disabled:n,value:r,onChange:o=>s(o.currentTarget.value)},$("option",{value:""},"\u2013"),$("option",null,"true"),$("option",null,"false")):t===
"string"||t==="default"?$("textarea",{"aria-label":e,disabled:n,rows:Math.min(6,r.split(`
`).length),value:r,onInput:o=>s(o.currentTarget.value)}):$("input",{"aria-label":e,disabled:n,value:B(r),inputMode:["int","float","bigfloat"].includes(t)?"decim\
al":void 0,onInput:o=>s(o.currentTarget.value)})}function Fa({name:e,nodes:t,isList:n,change:r}){let s=!Ce(mt,e);return $("div",{class:"edges",role:"group","ari\
a-label":e},$("span",null,e),$("ul",null,t.map(o=>$("li",{key:o.uid},$("a",{href:`#data?node=${o.uid}`},o.label),$("button",{type:"button",disabled:s,"aria-labe\
l":`Remove ${o.label}`,onClick:()=>r(t.filter(a=>a!==o))},"\xD7"))),!s&&$("li",null,$(rt,{label:`Add to ${e}`,choose:o=>r(n?[...t.filter(a=>a.uid!==o.uid),o]:[o])}))))}import{signal as Ga}from"../lib/preact.js";function $s(){let[e,t]=location.hash.slice(1).split("?",2);return{page:e||"query",parameters:new URLSearchParams(t)}}
var pe=Ga($s());addEventListener("hashchange",()=>pe.value=$s());function q(e,t={}){location.hash=Ss(e,t)}function Ft(e,t={}){history.replaceState(null,"",`#${Ss(
e,t)}`)}function Ss(e,t){let n=new URLSearchParams(t).toString();return n?`${e}?${n}`:e}function Ns(){let e=pe.value.parameters.get("node"),t=pe.value.parameters.get("type"),[n,r]=Ts(),[s,o]=Ts("");za(()=>{e&&Se.value?bt(e).then(r,i=>o(i.message)):
r(t===null?void 0:vs(t))},[e,t,Se.value]);let a=i=>{o(`Saved ${i}.`),i===e?bt(i).then(r):q("data",{node:i})};return _("main",{class:"data"},_("section",{class:"\
panel","aria-label":"Edit"},_("div",{class:"head"},_("h1",{class:"cut"},n?e?oe({...n.values,uid:e}):"New node":"Edit a node"),_(rt,{label:"Find a node",choose:i=>(o(
""),q("data",{node:i.uid}))}),_("span",{class:"fill"}),e&&_("a",{href:`#explore?node=${e}`},"Explore"),_("select",{"aria-label":"New node",value:"",onChange:i=>q(
"data",{type:i.currentTarget.value==="-"?"":i.currentTarget.value})},_("option",{value:""},"New node\u2026"),C.value.types.map(i=>_("option",null,i.name)),_("op\
tion",{value:"-"},"without a type"))),s&&_("p",{class:"notice",role:"status"},s),n?_(ks,{initial:n,saved:a,deleted:()=>(o(`Deleted ${e}.`),q("data"))}):_("div",
{class:"empty"},_("h2",null,"Change values and edges"),_("p",{class:"dim"},"Find a node by its name or uid, or add a new one. Nothing is saved until you say so."))),
_("section",{class:"panel","aria-label":"Import"},_("div",{class:"head"},_("h2",null,"Import")),_(ss,null)))}import{h as L,useEffect as Fn,useState as js}from"../lib/preact.js";import{signal as yt}from"../lib/preact.js";import{signal as Wa}from"../lib/preact.js";var K=Wa(void 0);var st=class{graph=yt(ft);selected=yt([]);details=yt(void 0);crumbs=yt([]);notice=yt("");connection="";walks=[];roots=[];offsets=new Map;constructor(t=ft){this.
graph.value=t}async complete(){let t=[...this.graph.value.nodes.values()].filter(n=>!n.type||n.label===n.uid).map(n=>n.uid);t.length>0&&t.length<=5e3&&this.add(
await _t(t),[])}add(t,n){this.graph.value=On(this.graph.value,t,n)}async show(t){this.graph.value.nodes.has(t)||(this.roots.push(t),this.add(await _t([t]),[])),
await this.select(t)}async select(t){this.notice.value="";let n=this.selected.value.filter(o=>o!==t&&this.graph.value.nodes.has(o)).slice(-1);this.selected.value=
t?[...n,t]:[];let r=t&&this.graph.value.nodes.get(t);if(!r){this.details.value=void 0;return}this.crumbs.value=[...this.crumbs.value.filter(o=>o.uid!==t),r].slice(
-8);let s=await Ln(t);this.selected.value.at(-1)===t&&(this.details.value=s),K.value={kind:"selected",subject:r.label}}async expand(t,n){let r=this.details.value?.
node.uid===t?this.details.value:await Ln(t),s=n?[n]:r.edges.map(([l])=>l),o=n?this.offsets.get(`${t} ${n}`)??0:0,{nodes:a,edges:i}=await ms(t,s,o);for(let l of s)
this.walks.some(c=>c.uid===t&&c.edge===l)||this.walks.push({uid:t,edge:l}),this.offsets.set(`${t} ${l}`,o+En);this.add(a,i),this.connection="",K.value={kind:"ex\
panded",subject:this.graph.value.nodes.get(t)?.label??t}}shown=(t,n)=>this.offsets.get(`${t} ${n}`)??0;hide(t){this.graph.value=cs(this.graph.value,t),this.select()}async connect(){
let[t,n]=this.selected.value,{nodes:r,edges:s,text:o}=await fs(t,n);this.add(r,s);let a=c=>this.graph.value.nodes.get(c)?.label??c;this.selected.value=[t,n],K.value=
{kind:"connected",subject:`${a(t)}, ${a(n)}`};let i=r.filter(c=>c.uid!==t&&c.uid!==n);this.connection=`# How are ${a(t)} and ${a(n)} connected?
${o}
`;let l=`${a(t)} and ${a(n)}`;this.notice.value=s.length===0?`No path connects ${l}.`:i.length===0?`${l} are neighbours: ${s.map(c=>c.name).join(", ")}.`:`${l} \
are connected through ${Ba(i)}.`}clear(){[this.walks,this.roots]=[[],[]],this.offsets.clear(),this.connection="",[this.graph.value,this.crumbs.value]=[ft,[]],this.
select()}queryText(){if(this.connection)return this.connection;let t=(r,s,o)=>{let a="  ".repeat(s),i=[`${a}${Ne()}`];for(let{edge:l}of this.walks.filter(c=>c.uid===
r)){let c=this.neighbours(r,l).find(u=>!o.includes(u)&&this.walks.some(d=>d.uid===u));i.push(`${a}${R(l)} {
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
name===s&&a===t?[i]:[]})}};function Ba(e){let t=new Map;for(let n of e)t.set(ue(n),[...t.get(ue(n))??[],n.label]);return[...t].sort((n,r)=>n[1].length-r[1].length).
map(([n,r])=>`${n}: ${r.sort().slice(0,5).join(", ")}${r.length>5?` and ${r.length-5} more`:""}`).join("; ")}import{h as me,useEffect as Gt,useMemo as Ja,useRef as zt,useState as Qa}from"../lib/preact.js";function Cs(e,t){let n=new Map,r=o=>{let{left:a,top:i}=e.getBoundingClientRect();return{x:o.clientX-a,y:o.clientY-i}};e.addEventListener("pointerdown",o=>{e.setPointerCapture(
o.pointerId),n.set(o.pointerId,r(o)),t({kind:"move",...r(o)}),t(n.size===1?{kind:"down",...r(o)}:{kind:"release"})}),e.addEventListener("pointermove",o=>{let a=[
...n.values()];n.has(o.pointerId)&&n.set(o.pointerId,r(o));let[i,l]=n.values();if(!i||!l){t({kind:"move",...r(o)});return}let c=Math.hypot(i.x-l.x,i.y-l.y),u=Math.
hypot(a[0].x-a[1].x,a[0].y-a[1].y);t({kind:"wheel",x:(i.x+l.x)/2,y:(i.y+l.y)/2,factor:c/Math.max(u,1)})});let s=o=>{n.delete(o.pointerId)&&n.size===0&&t({kind:"\
up",...r(o)})};e.addEventListener("pointerup",s),e.addEventListener("pointercancel",s),e.addEventListener("wheel",o=>{o.preventDefault(),t({kind:"wheel",...r(o),
factor:Math.exp(-o.deltaY/(o.ctrlKey?100:400))})})}var In=8,Va={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function Wt({graph:e,selected:t,select:n,expand:r,hide:s,panel:o}){let a=zt(null),
i=zt(void 0),l=zt({select:n});l.current={select:n};let[c,u]=Qa(new Set),d=Ja(()=>Dt(e),[e]),f=zt(new Map);f.current=Ha(d.map(([m])=>m),f.current);let v=(m,w=[])=>i.
current?.postMessage(m,w);Gt(()=>{let m=document.createElement("canvas");m.setAttribute("aria-hidden","true"),a.current.prepend(m);let w=new Worker("/ui/dist/wo\
rker.js",{type:"module"});i.current=w;let S=m.transferControlToOffscreen();v({kind:"canvas",canvas:S,font:new URL("/ui/lib/inter.woff2",location.href).href},[S]),
w.onmessage=({data:h})=>{h.kind==="picked"?l.current.select(h.id,h.again):h.kind==="pointing"?m.style.cursor=h.id?"pointer":"":a.current?.dispatchEvent(new CustomEvent(
"report",{detail:h}))},Cs(m,v);let $e=new ResizeObserver(()=>{let{clientWidth:h,clientHeight:V}=a.current;h===0||V===0||(v({kind:"panels",...Ps(a.current,h)}),v(
{kind:"size",width:h,height:V,ratio:devicePixelRatio}))});$e.observe(a.current);let dn=()=>v({kind:"report"});return a.current.addEventListener("askreport",dn),
()=>{$e.disconnect(),w.terminate(),m.remove()}},[]),Gt(()=>{let m=Array.from({length:In},(w,S)=>le(`n${S+1}`));v({kind:"colours",colours:{panel:le("panel"),ink:le(
"ink"),dim:le("dim"),edge:le("edge"),go:le("go"),groups:m}})},[Ke.value]),Gt(()=>{let m=[...e.nodes.values()].filter(S=>!c.has(ue(S))),w=new Set(m.map(S=>S.uid));
v({kind:"graph",nodes:m.map(S=>({id:S.uid,label:S.label,group:f.current.get(ue(S))})),edges:[...e.edges.values()].filter(S=>w.has(S.from)&&w.has(S.to))})},[e,c]),
Gt(()=>{v({kind:"select",ids:t}),v({kind:"panels",...Ps(a.current,a.current.clientWidth)})},[t.join()]);let E=t.at(-1),g=m=>{if(m.target!==m.currentTarget||m.ctrlKey||
m.metaKey||m.altKey)return;let w=Va[m.key],S=m.key.toLowerCase();if(w)v({kind:"walk",x:w[0],y:w[1]});else if((S==="enter"||S==="e")&&E)r(E);else if(S==="h"&&E)s(
E);else if(S==="escape")n(void 0,!1);else if(S==="+"||S==="-")v({kind:"zoom",factor:S==="+"?1.3:1/1.3});else if(S==="f")v({kind:"fit"});else return;m.preventDefault()},
O=m=>{let w=new Set(c);w.delete(m)||w.add(m),u(w)};return me("div",{class:"graph",ref:a},me("div",{class:"twin",role:"listbox",tabIndex:0,"aria-label":`Graph of\
 ${e.nodes.size} nodes and ${e.edges.size} edges. Arrows follow edges, E expands, H hides.`,"aria-activedescendant":E&&`node-${E}`,onKeyDown:g},[...e.nodes.values()].
filter((m,w)=>w<100||m.uid===E).map(m=>me("span",{role:"option",id:`node-${m.uid}`,key:m.uid,"aria-selected":m.uid===E},m.label,", ",ue(m)))),me("div",{class:"l\
egend"},d.slice(0,10).map(([m,w])=>me("button",{"aria-pressed":!c.has(m),onClick:()=>O(m)},me("i",{class:"dot",style:{background:`var(--n${f.current.get(m)+1})`}}),
m," ",me("span",null,w.toLocaleString("en"))))),me("div",{class:"zoom"},me("button",{"aria-label":"Zoom out",onClick:()=>v({kind:"zoom",factor:1/1.3})},"\u2212"),
me("button",{onClick:()=>v({kind:"fit"})},"Fit"),me("button",{"aria-label":"Zoom in",onClick:()=>v({kind:"zoom",factor:1.3})},"+")),o)}function Ha(e,t){let n=new Map(
e.flatMap(r=>t.has(r)?[[r,t.get(r)]]:[]));for(let r of e){if(n.has(r))continue;let s=new Set(n.values()),o=Array.from({length:In},(a,i)=>i).find(a=>!s.has(a));n.
set(r,o??n.size%In)}return n}function Ps(e,t){let{left:n,top:r}=e.getBoundingClientRect(),s=[...e.querySelectorAll(".legend, .zoom, .node")].map(o=>{let a=o.getBoundingClientRect();
return{left:a.left-n-8,right:a.right-n+8,top:a.top-r-8,bottom:a.bottom-r+8}});return{boxes:s,reserved:t<600?s:[...s,{left:t-286,right:t,top:0,bottom:290}]}}import{h as I}from"../lib/preact.js";function Bt({exploration:e}){let t=e.selected.value.at(-1),n=t?e.graph.value.nodes.get(t):void 0;if(!n)return null;let r=e.details.value?.node.uid===t?e.details.
value:void 0,s=e.selected.value.length>1?e.graph.value.nodes.get(e.selected.value[0]):void 0,o=a=>{a.catch(i=>e.notice.value=i.message)};return I("aside",{class:"\
node","aria-label":"Selected node"},I("header",null,I("h2",{class:"cut",title:n.label},n.label),I("button",{"aria-label":"Close",onClick:()=>o(e.select())},"\xD7")),
I("p",{class:"dim"},r?.types.join(", ")||ue(n)," ",I("code",null,n.uid)),I("dl",null,r?.values.filter(([,a])=>B(a)!==n.label).map(([a,i])=>I("div",null,I("dt",null,
a),I("dd",{title:B(i)},Array.isArray(i)?i.map(B).join(", "):B(i))))),I("ul",null,r?.edges.map(([a,i])=>{let l=e.shown(n.uid,a);return I("li",null,I("button",{class:"\
mono",disabled:l>=i,onClick:()=>o(e.expand(n.uid,a))},a),I("span",null,l>0&&l<i?`${l} of ${i}`:i.toLocaleString("en")))})),s&&I("button",{class:"framed",onClick:()=>o(
e.connect())},"How is it connected to ",s.label,"?"),I("footer",null,I("button",{onClick:()=>o(e.expand(n.uid))},"Expand ",I("kbd",null,"E")),I("button",{onClick:()=>e.
hide(n.uid)},"Hide ",I("kbd",null,"H")),I("button",{onClick:()=>q("data",{node:n.uid})},"Edit")))}import{computed as Es,signal as An}from"../lib/preact.js";var Jt="dragg.queries",Os=JSON.parse(localStorage.getItem(Jt)??"[]"),F=An(Os.length>0?Os:[{id:1,text:"",values:{}}]),Pe=An(Number(sessionStorage.getItem(Jt))||F.
value[0].id),J=Es(()=>F.value.find(e=>e.id===Pe.value)??F.value[0]),fe=An({}),X=Es(()=>fe.value[J.value.id]??{text:""});F.subscribe(e=>localStorage.setItem(Jt,JSON.
stringify(e)));Pe.subscribe(e=>sessionStorage.setItem(Jt,String(e)));function Qt(e){let{id:t}=J.value;F.value=F.value.map(n=>n.id===t?{...n,...e}:n)}function ee(e,t={}){
let n=F.value.find(s=>s.text===e)??(e?F.value.find(s=>s.text.trim()===""):void 0);if(n){Pe.value=n.id,Qt({text:e,values:t});return}let r=1+Math.max(...F.value.map(
s=>s.id));F.value=[...F.value,{id:r,text:e,values:t}],Pe.value=r}function Rs(e){fe.value[e]?.abort?.abort();let t=F.value.filter(r=>r.id!==e),n=F.value.findIndex(
r=>r.id===e);F.value=t.length>0?t:[{id:e+1,text:"",values:{}}],Pe.value===e&&(Pe.value=(F.value[n]??F.value.at(-1)).id)}var Dn=e=>we(e.text);async function ke(e=!1){
let{id:t,text:n}=J.value;if(n.trim()==="")return;let r=Ua(J.value),s=new AbortController,o=fe.value[t];o?.abort?.abort();let a=i=>{fe.value[t]?.abort===s&&(fe.value=
{...fe.value,[t]:{...fe.value[t],abort:void 0,started:void 0,...i}})};o?.pending&&yn(o.pending,!1).catch(()=>{}),fe.value={...fe.value,[t]:{text:n,result:o?.result,
plan:o?.plan,started:Date.now(),abort:s}};try{if(dt(n))a({pending:await Nr(n,s.signal)});else if(e)a({plan:(await se(n,{values:r,explain:e,signal:s.signal})).plan});else{
let i=await se(n,{values:r,signal:s.signal});a({result:i,plan:i.plan}),kn({text:n,values:r,milliseconds:i.milliseconds})}}catch(i){if(s.signal.aborted){a({});return}
a({error:i}),kn({text:n,values:r,error:i.message})}}async function _n(e){let{id:t}=J.value,{pending:n,...r}=X.value;if(!n)return;let s=o=>fe.value={...fe.value,
[t]:{...r,...o}};try{await yn(n,e);let o=Object.values(n.uids);s({message:e?o.length>0?`Saved. New nodes: ${o.slice(0,5).join(", ")}${o.length>5?" \u2026":""}`:
"Saved.":"Nothing was changed."}),e&&await ie()}catch(o){s({error:o})}}var Ls=()=>X.value.abort?.abort();function Ua(e){return Object.fromEntries(Nt(e.text).flatMap(
({name:t})=>e.values[t]?[[t,e.values[t]]]:[]))}function Ms(e){let t=Object.keys(e.values).length>0?`&values=${encodeURIComponent(JSON.stringify(e.values))}`:"";
return`${location.origin}/#query?text=${encodeURIComponent(e.text)}${t}`}var W=new st,ot=e=>{W.notice.value=e.message},qs=e=>{W.show(e).catch(ot)};function Is(){let e=W.graph.value,t=pe.value.parameters.get("node")??"";Fn(()=>{t.split(
",").filter(o=>/^0x[0-9a-f]+$/.test(o)&&!W.graph.value.nodes.has(o)).reduce((o,a)=>o.then(()=>W.show(a)),Promise.resolve()).catch(ot)},[t]);let n=W.crumbs.value;
Fn(()=>Ft("explore",n.length>0?{node:n.map(s=>s.uid).join(",")}:{}),[n]);let r=()=>{ee(W.queryText()),q("query")};return L("main",{class:"explore"},L("section",
{class:"panel","aria-label":"Explore"},L("div",{class:"head"},L("h1",{class:"hidden"},"Explore"),L(rt,{label:"Find a node",choose:s=>qs(s.uid)}),L("ol",{class:"\
crumbs","aria-label":"Path"},n.map(s=>L("li",null,L("button",{class:"cut",onClick:()=>{W.select(s.uid).catch(ot)}},s.label)))),L("span",{class:"fill"}),e.nodes.
size>0&&L("button",{onClick:()=>W.clear()},"Clear"),e.nodes.size>0&&L("button",{class:"framed",onClick:r},"Show as query")),W.notice.value&&L("p",{class:"notice",
role:"status"},W.notice.value),e.nodes.size===0?L(Ka,null):L(Wt,{graph:e,selected:W.selected.value,expand:s=>{W.expand(s).catch(ot)},select:(s,o)=>{(o?W.expand(
s):W.select(s)).catch(ot)},hide:s=>W.hide(s),panel:L(Bt,{exploration:W})})))}function Ka(){let[e,t]=js([]),[n,r]=js(),s=a=>{bs(a).then(i=>r({type:a,nodes:i}),ot)};
Fn(()=>{gs().then(a=>{t(a),a[0]&&s(a[0][0])},()=>{})},[C.value]);let o=e.reduce((a,[,i])=>a+i,0);return L("div",{class:"empty"},L("h2",null,"Begin with a node"),
L("p",{class:"dim"},o>0?"Search for a name, or choose one of these. A click on a node shows its neighbours.":"The database has no nodes with a type. Search for \
a name or a uid."),C.value.predicates.length===0&&L("a",{class:"button",href:"#tour"},"Take the tour, with an example"),L("div",{class:"row wrap"},e.map(([a,i])=>L(
"button",{class:"framed","aria-pressed":n?.type===a,onClick:()=>s(a)},a," ",L("span",{class:"dim"},i.toLocaleString("en"))))),n&&L("ul",{class:"choices","aria-l\
abel":n.type},n.nodes.map(a=>L("li",null,L("button",{onClick:()=>qs(a.uid)},a.label)))))}import{h as y,signal as ht,useEffect as Vs,useMemo as Bs,useState as Hn}from"../lib/preact.js";var Ya=/"""[^]*?"""|"(?:[^"\\\n]|\\.)*"?|#[^\n]*|\.\.\.|[$@]?[\p{L}_][\p{L}\p{N}_]*|[^\s,]/gu,Vt=e=>e.replace(/[[\]!]/g,"");function As(e,{types:t,roots:n}){let r=[],
s=n.query,o,a="";for(let[i]of e.matchAll(Ya)){let l=r.at(-1),c=l?.last&&t.get(Vt(l.last.type));i.startsWith("#")||(i==="{"?(l?.inputs?r.push({inputs:c?.fields??
[]}):r.push({type:o?t.get(o):l?c:t.get(s??"")}),o=void 0):i==="("?r.push({inputs:l?.last&&"args"in l.last?l.last.args:[]}):i==="}"||i===")"?r.pop():a==="on"?o=i:
!l&&i in n?s=n[i]:l&&(l.last=(l.type?.fields??l.inputs)?.find(u=>u.name===i)??l.last),a=i)}return{frames:r,previous:a}}function Ds(e,t,n){let r=e.slice(0,t),s=/[$@]?[\p{L}\p{N}_]*$/u.
exec(r)[0],o=t-s.length,{frames:a,previous:i}=As(r.slice(0,o),n);if(/#[^\n]*$/.test(r)||/^"[^"]*$/.test(i))return;let l=s.toLowerCase(),c=Za(a.at(-1),i,s,e,n).filter(
u=>u.label.toLowerCase().includes(l));return c.sort((u,d)=>Number(d.label.toLowerCase().startsWith(l))-Number(u.label.toLowerCase().startsWith(l))),{from:o,suggestions:c.
slice(0,50)}}function Za(e,t,n,r,s){let o=i=>({label:i});if(n.startsWith("$"))return[...new Set(r.match(/\$\w+/g))].filter(i=>i!==n).map(o);if(n.startsWith("@"))
return["@include","@skip","@cascade"].map(o);if(t==="on")return[...s.types.values()].filter(i=>/OBJECT|INTERFACE/.test(i.kind)&&!i.kind.startsWith("INPUT")).map(
i=>o(i.name));if(!e)return[...Object.keys(s.roots).filter(i=>s.roots[i]),"fragment"].map(o);if(e.inputs&&t===":"){let i=Vt(e.last?.type??"");return(i==="Boolean"?
["true","false"]:s.types.get(i)?.values??[]).map(o)}let a=i=>({label:i.name,detail:i.type,info:i.description});return e.inputs?e.inputs.map(i=>({...a(i),apply:`${i.
name}: `})):[...(e.type?.fields??[]).map(a),{label:"__typename",detail:"String!"}]}function _s(e,t,n){let r=t-/[\p{L}\p{N}_]*$/u.exec(e.slice(0,t))[0].length,s=/^[\p{L}\p{N}_]*/u.
exec(e.slice(r))[0],o=As(e.slice(0,r),n).frames.at(-1),a=(o?.type?.fields??o?.inputs)?.find(i=>i.name===s);if(a)return{from:r,to:r+s.length,text:[`${a.name}: ${a.
type}`,a.description].filter(Boolean).join(`
`)}}import{effect as Xa,h as Fs,useEffect as Gn,useRef as zn}from"../lib/preact.js";function Ht(e){let t=zn(null),n=zn(void 0),r=zn(e);r.current=e;let{text:s,marks:o,
counts:a}=e;return Gn(()=>{let i=!0,l=()=>{};return import("./editor.js").then(({createEditor:c})=>{if(!i||!t.current)return;let u=t.current.querySelector(
"textarea"),d=document.activeElement===u;n.current=c(t.current,{...r.current,text:s.value,onChange:f=>r.current.onChange(f),onRun:()=>r.current.onRun(),suggest:(f,v)=>r.
current.suggest(f,v),explain:(f,v)=>r.current.explain(f,v)}),n.current.setMarks(r.current.marks),d&&n.current.select(u.selectionStart,u.selectionEnd),l=Xa(()=>n.
current.setText(s.value)),r.current.onReady?.(n.current)}),()=>{i=!1,l()}},[]),Gn(()=>n.current?.setMarks(o),[o]),Gn(()=>n.current?.setCounts(a),[a]),Fs("div",{
class:"editor",ref:t},Fs("textarea",{"aria-label":e.label,value:s.value,onInput:i=>e.onChange(i.currentTarget.value),onKeyDown:i=>i.key==="Enter"&&(i.ctrlKey||i.
metaKey)&&e.onRun()}))}import{h as ve,useMemo as zs,useState as ei}from"../lib/preact.js";function Ut(e){return Array.isArray(e)?e.map(Ut):typeof e!="object"||e===null?e:Object.fromEntries(Object.entries(e).flatMap(([t,n])=>t==="uid"?[]:[[t,Ut(n)]]))}
function Gs(e,t){let n=[],r=(s,o,a,i,l)=>{let c={path:a,depth:i,key:o,foldable:!1,folded:!1};if(typeof s!="object"||s===null){n.push({...c,text:JSON.stringify(s)+
l,kind:typeof s=="string"?"string":"number"});return}let u=Array.isArray(s),d=u?s.map(g=>["",g]):Object.entries(s),[f,v]=u?"[]":"{}",E=t.has(a);if(d.length===0||
E){n.push({...c,text:`${f}${E?` ${d.length} `:""}${v}${l}`,kind:"mark",foldable:E,folded:E});return}n.push({...c,text:f,kind:"mark",foldable:!0}),d.forEach(([g,
O],m)=>r(O,g,`${a}/${u?m:g}`,i+1,m<d.length-1?",":"")),n.push({...c,path:`${a}/`,key:"",text:v+l,kind:"mark"})};return r(e,"","",0,""),n}function Kt({data:e,withUids:t}){let[n,r]=ei(new Set),s=zs(()=>t?e:Ut(e),[e,t]),o=zs(()=>Gs(s,n),[s,n]),a=i=>{let l=new Set(n);l.delete(i)||l.add(i),r(l)};return ve(
"div",{class:"view"},ve("div",{class:"tools"},ve("span",{class:"dim"},o.length.toLocaleString("en")," lines"),ve("span",{class:"fill"}),ve("button",{onClick:()=>navigator.
clipboard.writeText(JSON.stringify(s,null,2))},"Copy")),ve(Xe,{label:"JSON",role:"group",count:o.length,height:20,render:i=>{let l=o[i];return ve("div",{class:"\
json",key:i,style:{paddingLeft:`${24+l.depth*16}px`}},l.foldable&&ve("button",{"aria-expanded":!l.folded,"aria-label":`${l.folded?"Unfold":"Fold"} ${l.key||"val\
ue"}`,onClick:()=>a(l.path)},l.folded?"\u25B8":"\u25BE"),l.key&&ve("span",{class:"key"},'"',l.key,'": '),ve("span",{class:l.kind},l.text))}}))}import{signal as ti}from"../lib/preact.js";var ye=ti(void 0),ni=`{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    name kind description enumValues { name } possibleTypes { name }
    fields { name description type { ...T } args { name description type { ...T } } }
    inputFields { name description type { ...T } }
  }
} }
fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }`;async function Bn(){if(await Qn()===""){ye.value=null;return}
let{data:e}=await Jn(ni),{__schema:t}=e;ye.value={types:new Map(t.types.map(n=>[n.name,ri(n)])),roots:{query:t.queryType.name,mutation:t.mutationType?.name,subscription:t.
subscriptionType?.name}}}function ri(e){let t=n=>({name:n.name,description:n.description,type:Wn(n.type)});return{name:e.name,kind:e.kind,description:e.description,
fields:[...e.fields??[],...e.inputFields??[]].map(n=>({...t(n),args:(n.args??[]).map(t)})),values:(e.enumValues??[]).map(n=>n.name),possible:(e.possibleTypes??[]).
map(n=>n.name)}}function Wn(e){return e.kind==="NON_NULL"?`${Wn(e.ofType)}!`:e.kind==="LIST"?`[${Wn(e.ofType)}]`:e.name}async function Jn(e,t={}){let n=performance.
now(),r=JSON.stringify({query:e,variables:t}),s=await T("/graphql",{body:r,type:"application/json",keepData:!0});return{data:s.data,errors:s.errors??[],milliseconds:performance.
now()-n}}async function Qn(){let e=JSON.stringify({query:"{ getGQLSchema { schema } }"}),{data:t}=await T("/admin",{body:e,type:"application/json"});return t.getGQLSchema?.
schema??""}async function Ws(e){if(e.trim()==="")throw new z("The schema is empty.");await T("/admin/schema",{body:e}),await Bn()}var Hs="dragg.graphql",Us=JSON.parse(localStorage.getItem(Hs)??"{}"),Ge=ht(Us.text??""),Yt=ht(Us.variables??""),si=["Result","Types","Schema"],Zt=ht("Result"),Vn=ht(
"Query"),ze=ht({}),Js=()=>localStorage.setItem(Hs,JSON.stringify({text:Ge.value,variables:Yt.value}));async function Qs(){Zt.value="Result";try{ze.value={answer:await Jn(
Ge.value,JSON.parse(Yt.value.trim()||"{}"))}}catch(e){ze.value={error:e,text:Ge.value}}}function oi(){let{error:e,text:t=""}=ze.value;if(!(e instanceof z)||e.line===
0||t!==Ge.value)return[];let n=t.split(`
`).slice(0,e.line-1).join(`
`).length+Math.min(e.line-1,1)+e.column-1,r=/^[\p{L}\p{N}_]+/u.exec(t.slice(n))?.[0]??" ";return[{from:n,to:n+r.length,severity:"error",message:e.message}]}function Ks(){
let[e,t]=Hn("");Vs(()=>{Bn().catch(a=>t(a.message))},[]);let n=ye.value===null?"Schema":Zt.value,r=Bs(()=>new Map,[]),s=Bs(oi,[ze.value,Ge.value]),o=a=>(i,l)=>ye.
value?a(i,l,ye.value):void 0;return y("main",{class:"query"},y("h1",{class:"hidden"},"GraphQL"),y("section",{class:"panel","aria-label":"Operation"},y(Ht,{text:Ge,
label:"GraphQL",marks:s,counts:r,onChange:a=>(Ge.value=a,Js()),onRun:()=>{Qs()},suggest:o(Ds),explain:o(_s)}),y("div",{class:"parameters"},y("textarea",{class:"\
mono","aria-label":"Variables",placeholder:'Variables, such as {"name": "Aurora"}',rows:3,value:Yt.value,spellcheck:!1,onInput:a=>(Yt.value=a.currentTarget.value,
Js())})),y("div",{class:"bar"},y("button",{class:"run",disabled:!ye.value,onClick:()=>{Qs()}},"Run ",y("kbd",null,"Ctrl \u21B5")))),y("section",{class:"panel","\
aria-label":"Result"},y("div",{class:"head wrap"},y("div",{class:"views",role:"tablist","aria-label":"View"},si.map(a=>y("button",{role:"tab","aria-selected":n===
a,disabled:!ye.value&&a!=="Schema",onClick:()=>Zt.value=a},a))),y("span",{class:"fill"}),n==="Result"&&ze.value.answer&&y("p",{class:"summary",role:"status"},"i\
n ",y("b",null,ze.value.answer.milliseconds.toFixed(1)," ms"))),e&&y("p",{class:"notice error",role:"alert"},e),y("div",{class:"result"},n==="Result"&&y(ai,null),
n==="Types"&&ye.value&&y(ii,{api:ye.value}),n==="Schema"&&y(li,null))))}function ai(){let{answer:e,error:t}=ze.value,n=t?[t.message]:(e?.errors??[]).map(r=>r.message);
return!e&&!t?y("div",{class:"empty"},y("h2",null,"Ask the GraphQL API"),y("p",{class:"dim"},"Write an operation. Ctrl Space suggests what can follow, and Types \
describes everything.")):y("div",{class:"view"},n.map(r=>y("p",{class:"notice error",role:"alert"},r)),e&&y(Kt,{data:e.data,withUids:!0}))}function ii({api:e}){
let t=e.types.get(Vn.value)??e.types.get(e.roots.query),n=[...e.types.keys()].filter(s=>!s.startsWith("__")).sort(),r=s=>y("button",{class:"mono",onClick:()=>Vn.
value=Vt(s)},s);return y("div",{class:"view"},y("div",{class:"tools"},y("label",{class:"row"},"Type",y("select",{value:t.name,onChange:s=>Vn.value=s.currentTarget.
value},n.map(s=>y("option",null,s)))),y("span",{class:"dim"},t.description)),y("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Type ${t.name}`},y("t\
able",{class:"list"},y("tbody",null,t.fields.map(s=>y("tr",null,y("td",null,y("code",null,s.name),s.args.map(o=>y("div",{class:"small"},o.name,": ",r(o.type)))),
y("td",null,r(s.type)),y("td",{class:"dim"},s.description))),[...t.values,...t.fields.length===0?t.possible:[]].map(s=>y("tr",null,y("td",null,e.types.has(s)?r(
s):y("code",null,s))))))))}function li(){let[e,t]=Hn(""),[n,r]=Hn({message:""});return Vs(()=>{Qn().then(o=>t(a=>a||o),o=>r({message:o.message,failed:!0}))},[]),
y("div",{class:"view form"},y("p",{class:"dim"},"The API is generated from these types. Existing data stays as it is."),y("textarea",{class:"mono fill","aria-la\
bel":"GraphQL schema",placeholder:`type Boat {
  name: String! @id
  built: Int @search
}`,value:e,spellcheck:!1,onInput:o=>t(o.currentTarget.value)}),y("div",{class:"row"},y("button",{class:"run",onClick:()=>{Zt.value="Schema",Ws(e).then(()=>r({message:"\
The API has this schema now."}),o=>r({message:o.message,failed:!0}))}},"Apply"),y("p",{class:n.failed?"bad":"dim",role:"status"},n.message)))}import{h as Y,useState as ui}from"../lib/preact.js";import{useEffect as ci,useRef as di}from"../lib/preact.js";function Xt(){let e=di(null);return ci(()=>e.current?.focus(),[]),e}function Ys(){let e=Xt(),[t,n]=ui("");return Y("main",null,Y("form",{class:"panel login",onSubmit:s=>{s.preventDefault();let o=new FormData(s.currentTarget),a=i=>String(
o.get(i)??"");vr(a("user"),a("password"),Number(a("namespace"))).catch(i=>n(i.message))}},Y("h1",null,"Log in"),Y("label",null,"User ",Y("input",{name:"user",autocomplete:"\
username",required:!0,ref:e})),Y("label",null,"Password ",Y("input",{name:"password",type:"password",autocomplete:"current-password",required:!0})),Y("details",
null,Y("summary",null,"Namespace"),Y("label",null,"Number ",Y("input",{name:"namespace",inputMode:"numeric",value:"0"}))),t&&Y("p",{class:"bad",role:"alert"},t),
Y("button",{class:"run"},"Log in"),Y("p",{class:"small dim"},"Your queries stay in this browser. The login ends with this tab.")))}import{h as on}from"../lib/preact.js";import{computed as Ei,h as G,useMemo as Zn,useState as Ri}from"../lib/preact.js";var en=(e,t=0)=>e.flatMap(n=>[{step:n,depth:t},...en(n.steps??[],t+1)]);function Zs(e,t){let n=new Map,r=(o,a)=>{let i=a?.flatMap(f=>f[o.name]??[]),l=i&&(i.length>
0||o.filter)?i.length:o.cost?.rows,{line:c=0,column:u=0}=o,d=n.get(c);if(l===void 0||c===0)return s(o,i);!d||u<d.column?n.set(c,{column:u,count:l}):d?.column===
u&&(d.count+=l),s(o,i)},s=(o,a)=>{let i=a?.filter(l=>typeof l=="object"&&l!==null);for(let l of o.steps??[])r(l,i?.length?i:void 0)};for(let o of e)r(o,[t]);return new Map(
[...n].map(([o,{count:a}])=>[o,a]))}var Xs=e=>en(e).find(({step:t})=>t.cost?.rows===0)?.step;function eo(e,t){let n=new Map(t.predicates.map(s=>[s.predicate,s])),{tokens:r}=ge(e);return r.flatMap((s,o)=>{let a=Tt(s.text);if(s.role!=="predicate"||a===""||
a.startsWith("dgraph."))return[];let i={from:s.from,to:s.to,severity:"warning"},l=n.get(a);if(!l){let d=pi(a,[...n.keys()]);return[{...i,message:`The schema has\
 no predicate ${a}.${d?` Did you mean ${d}?`:""}`}]}let u=s.place==="arguments"&&r[o-1]?.text==="("&&r[o-3]?.text===":"&&r[o-4]?.text==="func"?St(r[o-2].text.toLowerCase(),
l.tokenizer??[]):void 0;return u?[{...i,message:`${r[o-2].text} at the root needs an index on ${a}: ${u.slice(0,4).join(", ")}.`}]:[]})}function pi(e,t){let n=t.
map(r=>[mi(e.toLowerCase(),r.toLowerCase()),r]).sort((r,s)=>r[0]-s[0])[0];return n&&n[0]<=2?n[1]:void 0}function mi(e,t){if(Math.abs(e.length-t.length)>2)return 3;
let n=Array.from({length:t.length+1},(r,s)=>s);for(let r=1;r<=e.length;r++){let s=[r];for(let o=1;o<=t.length;o++)s.push(Math.min(s[o-1]+1,n[o]+1,n[o-1]+ +(e[r-
1]!==t[o-1])));n=s}return n[t.length]}import{h as te,useState as to}from"../lib/preact.js";function no({current:e,open:t}){let[n,r]=to(!1),[s,o]=to(""),a=ae.value,i=a.filter(l=>(!n||l.saved)&&l.text.toLowerCase().includes(s.toLowerCase()));return a.length===
0?null:te("section",{class:"history","aria-label":"History"},te("div",{class:"row"},te("button",{"aria-pressed":!n,onClick:()=>r(!1)},"History"),te("button",{"a\
ria-pressed":n,onClick:()=>r(!0)},"Saved"),te("span",{class:"fill"}),n&&i.length>0&&te("button",{onClick:()=>fi(i)},"Export"),te("input",{type:"search","aria-la\
bel":"Search the history",placeholder:"Search",value:s,onInput:l=>o(l.currentTarget.value)})),te("ol",null,i.slice(0,100).map(l=>te("li",{class:l.text===e?"on":
""},te("button",{class:"cut",title:l.text,onClick:()=>t(l)},we(l.text)),te("span",{class:l.error?"bad":"dim"},l.error?/line \d+/.exec(l.error)?.[0]??"failed":l.
milliseconds!==void 0&&`${l.milliseconds.toFixed(1)} ms`),l.saved&&te("button",{"aria-label":`Remove ${we(l.text)} from the saved queries`,onClick:()=>{Et(l.text,
l.values,!1)}},"\u2605"))),i.length===0&&te("li",{class:"dim"},n?"Save keeps the query of the current tab here.":"Nothing found")))}function fi(e){let t=e.map(n=>n.
text.trimStart().startsWith("#")?n.text:`# ${we(n.text)}
${n.text}`).join(`

`);et(e.length===1?`${we(e[0].text).replace(/\W+/g,"-")}.dql`:"queries.dql",t)}import{computed as co,h as x,signal as xi,useMemo as ki}from"../lib/preact.js";import{h as M}from"../lib/preact.js";function ro({plan:e,goToLine:t}){let n=en(e),r=Math.max(0,...n.map(({step:o})=>o.cost?.time_ns??0)),s=r>0;return M("div",{class:"plan",tabIndex:0,role:"region",
"aria-label":"Plan"},M("table",null,M("thead",null,M("tr",null,M("th",null,"Step"),M("th",null,"Operation"),s&&M("th",null,"Time"),s&&M("th",{class:"number"},"R\
ows"),s&&M("th",{class:"number"},"Lists read"),s&&M("th",{class:"number"},"Rounds"))),M("tbody",null,n.map(({step:o,depth:a})=>{let{cost:i}=o,l=i?.time_ns===r&&
s;return M("tr",{class:l?"slowest":""},M("td",{style:{paddingLeft:`${12+a*16}px`}},o.line?M("button",{class:"mono",onClick:()=>t(o.line)},o.name):M("code",null,
o.name)),M("td",null,o.operation,o.filter&&M("span",{class:"dim"}," filter ",o.filter),o.after?.length?M("span",{class:"dim"}," after ",o.after.join(", ")):null,
o.notes?.map(c=>M("div",{class:"dim"},c))),i&&M("td",{class:"time"},M("i",{style:{width:`${Math.max(2,60*i.time_ns/r)}px`}}),(i.time_ns/1e6).toFixed(2)," ms",l&&
M("b",null," slowest")),i&&M("td",{class:"number"},i.rows.toLocaleString("en")),i&&M("td",{class:"number"},i.lists.toLocaleString("en")),i&&M("td",{class:"numbe\
r"},i.rounds))}))))}import{h as Q,useEffect as so,useMemo as oo,useState as gi}from"../lib/preact.js";var Oe=1e3,tn=5e3,Un=2e4;function ao({result:e}){let t=oo(()=>At(e.data,oe),[e]),[n,r]=gi(Oe);return so(()=>r(Oe),[e]),t.nodes.size===0?Q("div",{class:"empty"},
Q("h2",null,"No graph"),Q("p",{class:"dim"},"The result contains no nodes. The table and JSON show its values.")):t.nodes.size>Oe&&n===Oe?Q(bi,{graph:t,draw:r}):
Q(vi,{graph:t,limit:Math.min(n,tn)})}function bi({graph:e,draw:t}){let n=e.nodes.size<=tn&&e.edges.size<=Un;return Q("div",{class:"empty"},Q("h2",null,e.nodes.size.
toLocaleString("en")," nodes and ",e.edges.size.toLocaleString("en")," edges"),Q("p",{class:"dim"},Dt(e).slice(0,8).map(([r,s])=>`${s.toLocaleString("en")} ${r}`).
join(", ")),Q("div",{class:"row"},Q("button",{class:"framed",onClick:()=>t(Oe+1)},"Draw the ",Oe.toLocaleString("en")," with the most edges"),Q("button",{class:"\
framed",onClick:()=>t(tn)},n?"Draw all":`Draw ${tn.toLocaleString("en")}`)))}function vi({graph:e,limit:t}){let n=oo(()=>{let o=e.nodes.size<=t&&e.edges.size<=Un;
return new st(o?e:ds(e,t===Oe+1?Oe:t,Un))},[e,t]);so(()=>{n.complete().catch(()=>{})},[n]);let r=n.graph.value,s=e.nodes.size-r.nodes.size;return Q("div",{class:"\
view"},s>0&&Q("p",{class:"notice dim"},"A sample: ",s.toLocaleString("en")," nodes with fewer edges are not drawn."),n.notice.value&&Q("p",{class:"notice",role:"\
status"},n.notice.value),Q(Wt,{graph:r,selected:n.selected.value,select:(o,a)=>{a?n.expand(o):n.select(o)},expand:o=>{n.expand(o)},hide:o=>n.hide(o),panel:Q(Bt,
{exploration:n})}))}import{h as H,useMemo as nn,useState as Kn}from"../lib/preact.js";function io({data:e,withUids:t}){let n=nn(()=>Cn(e),[e]),[r,s]=Kn(),[o,a]=Kn({column:-1,descending:!1}),[i,l]=Kn(""),c=(r&&n.find(g=>g.join()===r.join()))??os(e),
u=nn(()=>is(e,c,t,oe),[e,c.join(),t]),d=nn(()=>{let g=i?u.rows.filter(O=>O.some(m=>B(m).toLowerCase().includes(i.toLowerCase()))):u.rows;return{columns:u.columns,
rows:o.column<0?g:ls(g,o.column,o.descending)}},[u,o,i]),f=nn(()=>({gridTemplateColumns:`${u.columns.map((g,O)=>yi(g.name,u.rows,O)).join(" ")} 1fr`}),[u]),v=g=>a(
o.column===g?{column:o.descending?-1:g,descending:!0}:{column:g,descending:!1}),E=H("div",{role:"row",class:"header",style:f},d.columns.map((g,O)=>{let m=o.column===
O?o.descending?"descending":"ascending":void 0;return H("div",{role:"columnheader",class:g.isNumber?"number":"","aria-sort":m},H("button",{onClick:()=>v(O)},g.name,
m&&(o.descending?" \u2193":" \u2191")))}));return H("div",{class:"view"},H("div",{class:"tools"},n.length>1&&H("select",{"aria-label":"List",value:c.join(`
`),onChange:g=>s(g.currentTarget.value.split(`
`))},n.map(g=>H("option",{value:g.join(`
`)},g.join(" \u203A ")))),H("input",{type:"search","aria-label":"Filter rows",placeholder:"Filter",value:i,onInput:g=>l(g.currentTarget.value)}),H("span",{class:"\
dim"},d.rows.length.toLocaleString("en")," rows"),H("span",{class:"fill"}),H("button",{onClick:()=>navigator.clipboard.writeText(Pn(d))},"Copy"),H("button",{onClick:()=>et(
`${c.join("-")}.csv`,`\uFEFF${Pn(d)}`,"text/csv")},"CSV")),H(Xe,{label:c.join(" \u203A "),count:d.rows.length,height:29,header:E,render:g=>H("div",{role:"row",key:g,
"aria-rowindex":g+1,style:f},d.rows[g].map((O,m)=>H("div",{role:"cell",class:d.columns[m].isNumber?"number":"",title:B(O).length>40?B(O):void 0},B(O))))}))}function yi(e,t,n){
let r=t.slice(0,200).reduce((s,o)=>Math.max(s,B(o[n]).length),e.length+2);return`${Math.min(360,Math.max(64,24+r*7.2))}px`}import{h as Yn,useEffect as hi,useState as wi}from"../lib/preact.js";function lo({started:e,cancel:t}){let[n,r]=wi(Date.now());hi(()=>{let o=setInterval(()=>r(Date.
now()),200);return()=>clearInterval(o)},[]);let s=(n-e)/1e3;return s<.2?null:Yn("div",{class:"notice",role:"status"},Yn("p",{class:"dim"},"Running",s>=2?` for ${Math.
floor(s)} s`:"","\u2026"),t&&s>=2&&Yn("button",{class:"framed",onClick:t},"Cancel"))}var $i=["Graph","Table","JSON","Plan"],rn=xi(void 0),uo=co(()=>At(X.value.result?.data??{},oe)),wt=co(()=>rn.value??(uo.value.edges.size>0||!X.value.result?"Gra\
ph":"Table"));function po(){let e=X.value,{result:t,error:n,started:r,pending:s,message:o,plan:a}=e,i=wt.value==="Plan"?a!==void 0:t!==void 0;return x("section",
{class:"panel","aria-label":"Result"},x("div",{class:"head wrap"},x("div",{class:"views",role:"tablist","aria-label":"View"},$i.map(l=>x("button",{role:"tab","a\
ria-selected":wt.value===l,onClick:()=>rn.value=l},l))),x("span",{class:"fill"}),t&&x(Si,{result:t})),r&&x(lo,{started:r,cancel:Ls}),n&&x(Ti,{error:n,text:e.text}),
s&&x(Ni,{change:s}),o&&x("p",{class:"notice",role:"status"},o),x("div",{class:`result ${n?"stale":""}`},i?x(Ci,{run:e}):!r&&!n&&!s&&!o&&x(Oi,null)))}function Si({
result:e}){let t=uo.value;return x("p",{class:"summary",role:"status"},t.nodes.size>0&&x("span",null,x("b",null,t.nodes.size.toLocaleString("en"))," nodes, ",x(
"b",null,t.edges.size.toLocaleString("en"))," edges"," "),"in ",x("b",null,e.milliseconds.toFixed(1)," ms"))}function Ti({error:e,text:t}){let n=e instanceof z?
e.line:0,r=e instanceof z&&e.class==="exhausted",s=()=>{navigator.clipboard.writeText(`${e.message}

${t}

${navigator.userAgent}`)};return x("div",{class:"notice error",role:"alert"},x("p",null,e.message,r&&`
Request less: add (first: 100) to the edge with the most results.`),n>0&&x("button",{onClick:()=>sn(n)},"Go to line ",n),x("button",{onClick:s},"Copy report"))}
function Ni({change:e}){let t=Object.keys(e.uids).length;return x("div",{class:"notice",role:"status"},x("p",null,"This changes ",x("b",null,e.edges.toLocaleString(
"en"))," ",e.edges===1?"value or edge":"values and edges",e.predicates.length>0&&` of ${e.predicates.join(", ")}`,t>0&&`, and adds ${t} ${t===1?"node":"nodes"}`,
". Nothing is saved yet."),x("button",{class:"run",onClick:()=>{_n(!0)}},"Change data"),x("button",{onClick:()=>{_n(!1)}},"Discard"))}function Ci({run:e}){let t=ki(
()=>ge(e.text).tokens.some(s=>s.text==="uid"&&s.place==="body"&&s.role==="keyword"),[e.text]);if(wt.value==="Plan")return x(ro,{plan:e.plan,goToLine:sn});let{data:n,
plan:r}=e.result;return wt.value==="JSON"?x(Kt,{data:n,withUids:t}):Object.values(n).every(s=>s.length===0)?x(Pi,{result:e.result}):wt.value==="Graph"?x(ao,{result:e.
result,key:r}):x(io,{data:n,withUids:t})}function Pi({result:e}){let t=Xs(e.plan),{unknownPredicates:n}=e;return x("div",{class:"empty"},x("h2",null,"Nothing fo\
und"),n.length>0&&x("p",null,"No predicate has the name ",n.join(", "),"."),t&&x("p",{class:"dim"},x("code",null,t.name)," is the first step without a result: ",
t.operation,t.filter&&`, filter ${t.filter}`,"."),t?.line&&x("button",{class:"framed",onClick:()=>sn(t.line)},"Go to line ",t.line))}function Oi(){let e=Or(C.value);
if(!Se.value)return null;let t=n=>{ee(n),ke()};return x("div",{class:"empty"},x("h2",null,e.length>0?"Ask the database":"The database is empty"),x("p",{class:"d\
im"},e.length>0?"Write a query, or begin with one of these.":"Import a file in Data, write a mutation, or take the tour with an example."),e.map(({title:n,text:r})=>x(
"button",{class:"framed",onClick:()=>t(r)},n)),(e.length===0||U.value.has("director.film"))&&x("a",{class:"button",href:"#tour"},"Take the tour, five minutes"))}var Li=Ei(()=>J.value.text),mo;function sn(e){let t=J.value.text.split(`
`),n=t.slice(0,e-1).reduce((s,o)=>s+o.length+1,0),r=/^\s*/.exec(t[e-1]??"")[0].length;mo?.select(n+r,n+(t[e-1]?.length??0))}function fo(){let e=J.value,{error:t,
text:n,result:r}=X.value,s=dt(e.text),o=n===e.text,a=Zn(()=>{let c=Se.value&&!s?eo(e.text,C.value):[];return t instanceof z&&o?[...c,...Ii(t,n)]:c},[t,e.text,C.
value]),i=Zn(()=>o&&r&&!t?Zs(r.plan,r.data):new Map,[r,o,t]);return G("section",{class:"panel","aria-label":"Query"},G(Ht,{text:Li,label:"DQL",marks:a,counts:i,
onChange:c=>Qt({text:c}),onRun:()=>{ke()},suggest:(c,u)=>ur(c,u,C.value),explain:(c,u)=>fr(c,u,C.value),onReady:c=>mo=c}),G(Mi,null),G("div",{class:"bar"},G("bu\
tton",{class:"run",onClick:()=>{ke()}},s?"Preview":"Run"," ",G("kbd",null,"Ctrl \u21B5")),!s&&G("button",{onClick:()=>{rn.value="Plan",ke(!0)}},"Explain"),G("sp\
an",{class:"fill"}),G(ji,null),G(qi,null)),G(no,{current:e.text,open:c=>ee(c.text,c.values)}))}function Mi(){let{text:e,values:t}=J.value,n=Zn(()=>Nt(e),[e]);return G(
"div",{class:"parameters"},n.map(({name:r,type:s,initial:o,required:a})=>G("label",{key:r},G("code",null,r),G("input",{value:t[r]??"",placeholder:o,required:a,spellcheck:!1,
inputMode:s==="int"||s==="float"?"decimal":void 0,onInput:i=>Qt({values:{...J.value.values,[r]:i.currentTarget.value}}),onKeyDown:i=>i.key==="Enter"&&void ke()}),
G("span",{class:"small dim"},s))))}function ji(){let{text:e,values:t}=J.value,n=ae.value.some(r=>r.text===e&&r.saved);return G("button",{disabled:e.trim()==="",
"aria-pressed":n,onClick:()=>{Et(e,t,!n)}},n?"Saved \u2605":"Save")}function qi(){let[e,t]=Ri(""),n=Ms(J.value);return G("button",{onClick:()=>{navigator.clipboard.
writeText(n).then(()=>t(n))}},e===n?"Copied":"Copy link")}function Ii(e,t){if(e.line===0)return[];let r=t.split(`
`).slice(0,e.line-1).reduce((a,i)=>a+i.length+1,0),s=Math.max(0,Math.min(r+Math.max(0,e.column-1),t.length-1)),o=ge(t).tokens.find(a=>a.from<=s&&s<a.to);return[
{from:o?.from??s,to:o?.to??s+1,severity:"error",message:e.message}]}function go(){return on("main",{class:"query"},on("h1",{class:"hidden"},"Query"),on(fo,null),on(po,null))}import{h as k,signal as zi,useEffect as To,useMemo as Wi,useState as rr}from"../lib/preact.js";var bo=["string","int","float","bigfloat","bool","datetime","geo","password","float32vector","default","uid"];function vo(e){let t=["exact","hash","term","fullt\
ext","search","trigram","ngram","sha256"];return{string:t,default:t,datetime:["year","month","day","hour"]}[e]??(["int","float","bigfloat","bool","geo"].includes(
e)?[e]:[])}var Xn=e=>/^[\w.-]+$/.test(e)?e:`<${e}>`;function er(e){let t=[e.tokenizer?.length?`@index(${e.tokenizer.join(", ")})`:"",e.reverse&&"@reverse",e.count&&
"@count",e.lang&&"@lang",e.unique?"@unique":e.upsert&&"@upsert",e.no_conflict&&"@noconflict"].filter(Boolean);return`${Xn(e.predicate)}: ${e.list?`[${e.type}]`:
e.type} ${t.map(n=>`${n} `).join("")}.`}var yo=e=>`type ${Xn(e.name)} {
${e.fields.map(t=>`  ${Xn(t.name)}
`).join("")}}`;import{h as N,useEffect as $o,useRef as Di,useState as xt}from"../lib/preact.js";import{signal as Ai}from"../lib/preact.js";async function ho(e,t){return(await T("/alter?dryRun=true",{type:"application/dql",body:e,signal:t})).data}async function wo(e){await T("/alter?runInBackground=\
true",{type:"application/dql",body:e}),await ie(),nr()}async function xo(e,t){await T("/alter",{type:"application/json",body:JSON.stringify(e==="dropAttr"?{dropAttr:t}:
{dropOp:"TYPE",dropValue:t})}),await ie()}var tr=Ai(new Map);async function nr(){for(;;){let[e]=await T("/health").catch(()=>[]),t=new Map((e?.indexing??[]).map(
n=>[n,0]));for(let n of e?.builds??[])t.set(n.predicate,n.done);if(tr.value=t,t.size===0)return;await new Promise(n=>setTimeout(n,500))}}async function ko(e){let t=new Map;
for(let n=0;n<e.length;n+=50){let r=e.slice(n,n+50),s=r.map((a,i)=>`p${i}(func: has(${R(a.predicate)}${a.lang?"@.":""})) { count(uid) }`),o=await se(`{ ${s.join(
`
`)} }`,{timeout:"2s"}).catch(()=>{});o&&r.forEach((a,i)=>t.set(a.predicate,Number(o.data[`p${i}`]?.[0]?.count??0)))}return t}function So({edited:e,close:t}){let[n,r]=xt("predicate"in e?e.predicate:void 0),s="text"in e?e.text:er(e.predicate),[o,a]=xt(s),[i,l]=xt(),[c,u]=xt(""),d="predi\
cate"in e&&e.isNew,f="title"in e?e.title:d?"New predicate":`Change ${e.predicate.predicate}`,v="predicate"in e&&!d?Ce(Tn,e.predicate.predicate):Ce(Tn);$o(()=>{if(l(
void 0),u(""),!v||o===s||n?.predicate==="")return;let w=new AbortController,S=setTimeout(()=>{ho(o,w.signal).then($e=>{l($e),K.value={kind:"previewed",subject:o}},
$e=>!w.signal.aborted&&u($e.message))},150);return()=>{clearTimeout(S),w.abort()}},[o]);let E=w=>{let S={...n,...w};w.type&&Object.assign(S,{tokenizer:[],lang:S.
lang&&S.type==="string",reverse:S.reverse&&S.type==="uid",list:S.list&&S.type!=="bool"&&S.type!=="password"}),r(S),a(er(S))},g=()=>{wo(o).then(()=>t(e),w=>u(w.message))},
O=Di(null);$o(()=>O.current?.scrollIntoView({block:"nearest"}),[]);let m=i?.predicates.find(w=>w.refusal);return N("section",{class:"panel change",ref:O,"aria-l\
abel":f},N("div",{class:"head"},N("h2",null,f),N("span",{class:"fill"}),!d&&v&&N(Gi,{edited:e,close:()=>t(e),fail:u}),N("button",{"aria-label":"Close",onClick:()=>t(
e)},"\xD7")),N("div",{class:"form"},n&&N(Fi,{predicate:n,isNew:d,change:E}),N("textarea",{class:"mono","aria-label":"Schema text",rows:n?1:8,value:o,spellcheck:!1,
onInput:w=>{a(w.currentTarget.value),r(void 0)}}),N("div",{class:"row wrap",role:"status"},c&&N("p",{class:"bad"},c),m&&N("p",{class:"bad"},m.refusal," ",m.node&&
N("a",{href:`#explore?node=${m.node}`},"Show the node")),!v&&N("p",{class:"dim"},"You may read this definition, but not change it."),i&&!m&&N("p",{class:"dim"},
_i(i))),N("div",{class:"row"},N("button",{class:"run",disabled:!i||m!==void 0||!v,onClick:g},"Apply"),N("button",{onClick:()=>{navigator.clipboard.writeText(o)}},
"Copy text"))))}function _i({predicates:e,types:t,seconds:n}){let r=e.reduce((o,a)=>o+a.values,0);if(e.length===0&&t.length===0)return"This changes nothing.";let s=e.
flatMap(o=>o.builds??[]);return r===0?"This takes effect immediately.":`Reads ${r.toLocaleString("en")} values${s.length>0?` to build ${s.join(", ")}`:""}, in ${Lt(
n)}. Queries and changes continue.`}function Fi({predicate:e,isNew:t,change:n}){let r=Xt(),s=vo(e.type),o=e.tokenizer??[],a=c=>e.type==="datetime"?[]:o.filter(u=>u!==
c),i=c=>n({tokenizer:o.includes(c)?a(c):[...a(c),c]}),l=(c,u)=>N("label",{class:"row"},N("input",{type:"checkbox",checked:!!e[c],onChange:()=>n({[c]:!e[c]})}),u);
return N("div",{class:"row wrap choices-row"},t&&N("label",{class:"row"},"Name ",N("input",{class:"mono",ref:r,value:e.predicate,onInput:c=>n({predicate:c.currentTarget.
value})})),N("label",{class:"row"},"Type"," ",N("select",{value:e.type,onChange:c=>n({type:c.currentTarget.value})},bo.map(c=>N("option",null,c)))),!["bool","pa\
ssword"].includes(e.type)&&l("list","list"),e.type==="string"&&!e.list&&l("lang","languages"),e.type==="uid"?[l("reverse","reverse"),l("count","count")]:null,s.
length>0&&N("fieldset",{class:"row wrap"},N("legend",null,"Index"),s.map(c=>N("label",{class:"row"},N("input",{type:"checkbox",checked:o.includes(c),onChange:()=>i(
c)}),c))),o.length>0&&l("unique","unique"))}function Gi({edited:e,close:t,fail:n}){let[r,s]=xt(),o="predicate"in e?e.predicate.predicate:/^type <?([^>\s{]+)/.exec(
e.text)?.[1]??"",a="text"in e;if(o===""||"title"in e&&e.title==="New type")return null;if(r===void 0)return N("button",{class:"danger",onClick:()=>s("")},"Drop\u2026");
let i=()=>{xo(a?"dropType":"dropAttr",o).then(t,l=>n(l.message))};return N("span",{class:"row"},N("input",{"aria-label":`Type ${o} to delete it${a?"":" with all\
 its data"}`,placeholder:`Type ${o}`,value:r,onInput:l=>s(l.currentTarget.value)}),N("button",{class:"danger",disabled:r!==o,onClick:i},"Drop ",a?"the type":"it\
 with all data"))}var ne=zi(void 0),Bi={predicate:{predicate:"",type:"string"},isNew:!0},Ji=e=>{ne.value===e&&(ne.value=void 0)};function No(){let[e,t]=rr(""),[n,r]=rr(new Map),[
s,o]=rr(new Map),{predicates:a,types:i}=C.value;To(()=>{nr()},[]),To(()=>{ko(a).then(r,()=>{}),Sn().then(c=>o(new Map(c.map(u=>[u.predicate,u.bytes??0]))),()=>{})},
[a]);let l=Wi(()=>a.filter(c=>c.predicate.toLowerCase().includes(e.toLowerCase())),[a,e]);return k("main",{class:`schema ${ne.value?"editing":""}`},k("section",
{class:"panel","aria-label":"Predicates"},k("div",{class:"head"},k("h1",null,"Schema"),k("input",{type:"search","aria-label":"Find a predicate",placeholder:"Fin\
d a predicate",value:e,onInput:c=>t(c.currentTarget.value)}),k("span",{class:"dim"},a.length," predicates"),k("span",{class:"fill"}),k("button",{class:"framed",
onClick:()=>ne.value=Bi},"New predicate")),k("div",{class:"scroll",tabIndex:0,role:"region","aria-label":"List of predicates"},k("table",{class:"list"},k("thead",
null,k("tr",null,k("th",null,"Predicate"),k("th",null,"Type"),k("th",null,"Index"),k("th",null,"Other"),k("th",{class:"number"},"Nodes"),k("th",{class:"number"},
"Size"))),k("tbody",null,l.map(c=>k(Qi,{key:c.predicate,predicate:c,count:n.get(c.predicate),bytes:s.get(c.predicate)})))),a.length===0&&k("p",{class:"empty dim"},
"The database has no predicates yet. The first write defines them, or a new one here."))),k("section",{class:"panel types","aria-label":"Types"},k("div",{class:"\
head"},k("h2",null,"Types"),k("span",{class:"fill"}),k("button",{onClick:()=>ne.value={title:"New type",text:`type Name {
  
}`}},"New type")),k("ul",{class:"scroll"},i.map(c=>k("li",{key:c.name},k("button",{onClick:()=>ne.value={title:`Type ${c.name}`,text:yo(c)}},c.name),k("ul",null,
c.fields.map(u=>k("li",{class:"mono"},u.name))))),i.length===0&&k("li",{class:"dim"},"A type is a list of predicates. It gives nodes a colour, and expand(_all_)\
 its meaning."))),ne.value&&k(So,{key:JSON.stringify(ne.value),edited:ne.value,close:Ji}))}function Qi({predicate:e,count:t,bytes:n}){let r=tr.value.get(e.predicate),
s=ne.value&&"predicate"in ne.value&&ne.value.predicate===e,o=[e.reverse&&"reverse",e.count&&"count",e.unique?"unique":e.upsert&&"upsert",e.no_conflict&&"noconfl\
ict"].filter(Boolean);return k("tr",{class:s?"on":""},k("td",null,k("button",{class:"mono",onClick:()=>ne.value={predicate:e,isNew:!1}},e.predicate)),k("td",null,
e.list?`[${e.type}]`:e.type,e.lang&&"@"),k("td",null,e.tokenizer?.join(" "),r!==void 0&&k("progress",{"aria-label":`Index of ${e.predicate}`,value:r})),k("td",{
class:"dim"},o.join(" ")),k("td",{class:"number"},t?.toLocaleString("en")),k("td",{class:"number"},n?ce(n):""))}import{h as re,useState as Ki}from"../lib/preact.js";async function Co(){await T("/v1/example",{method:"POST",type:"application/json",body:"{}"}),await ie()}import{computed as Vi,effect as Hi,signal as Ui}from"../lib/preact.js";var an=e=>()=>{ee(e),q("query")},sr=e=>X.value.result?.data[e]??[],ln=(e,t)=>K.value?.kind===e&&K.value.subject.includes(t),he=[{title:"Ask",text:"A query names\
 the fields that you want. The result has the same shape.",action:{label:"Write a query",run:an(`# Who directed the most films?
{
  var(func: has(director.film)) { n as count(director.film) }
  prolific(func: uid(n), orderdesc: val(n), first: 3) {
    name@en
    films: val(n)
  }
}
`)},tasks:[{text:"Run it with Ctrl Enter, and open Table.",isDone:()=>sr("prolific").length>0},{text:"Change first: 3 to 5, and run it again.",isDone:()=>sr("pr\
olific").length>=5}]},{title:"See",text:"Edges lead from node to node. Nested braces follow them, and a tilde follows an edge backwards.",action:{label:"Write t\
he next query",run:an(`# What became of Kurosawa's films?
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
`)},tasks:[{text:"Run it, and open Graph.",isDone:()=>sr("kurosawa").length>0},{text:"Click on a node. Its panel shows everything about it.",isDone:()=>K.value?.
kind==="selected"}]},{title:"Walk",text:"You need no query to look around. Explore begins with one node, and each click adds neighbours.",action:{label:"Open Ex\
plore",run:()=>q("explore")},tasks:[{text:"Find \u201CJohn Sturges\u201D, and show his films: press E, or click on director.film.",isDone:()=>ln("expanded","Joh\
n Sturges")},{text:"Which actors played for him and for Sergio Leone? Find \u201CSergio Leone\u201D, and ask how he is connected to John Sturges.",isDone:()=>ln(
"connected","Sergio Leone")&&ln("connected","John Sturges")}]},{title:"Change",text:"A change is written as facts: subject, predicate, object. This one adds you\
 as a critic with a rating for a film.",action:{label:"Write the change",run:an(`# Rate a film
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
`)},tasks:[{text:"Preview it with Ctrl Enter. Nothing is saved until you press Change data.",isDone:()=>/^Saved/.test(X.value.message??"")},{text:"Press Ctrl K,\
 and find \u201CYou\u201D in the graph.",isDone:()=>ln("selected","You")}]},{title:"Look inside",text:"The plan shows what a query costs, and which index it use\
s.",action:{label:"Write a search",run:an(`# Films with both words
{
  q(func: allofterms(name@en, "apollo men")) {
    name@en
    directed_by { name@en }
  }
}
`)},tasks:[{text:"Run it, and open Plan. The first step searches \u201Cby index\u201D.",isDone:()=>X.value.text.includes("allofterms")&&X.value.result!==void 0},
{text:"In Schema, choose name, and remove the index term. Do not apply it: without this index, the server would refuse the query.",isDone:()=>K.value?.kind==="p\
reviewed"&&K.value.subject.startsWith("name:")&&!K.value.subject.includes("term")}]}],Po="dragg.tour",We=Ui(JSON.parse(localStorage.getItem(Po)??"null")??{chapter:-1,
done:[]});We.subscribe(e=>localStorage.setItem(Po,JSON.stringify(e)));var or=Vi(()=>he[We.value.chapter]);function kt(e){K.value=void 0,We.value={chapter:e<he.length?
e:-1,done:[]}}Hi(()=>{let e=or.value,{chapter:t,done:n}=We.value,r=e?.tasks.map((s,o)=>n[o]===!0||(o===0||n[o-1]===!0)&&s.isDone())??[];r.some((s,o)=>s!==(n[o]??
!1))&&(We.value={chapter:t,done:r})});function Oo(){let[e,t]=Ki(""),n=U.value.has("director.film"),r=o=>{kt(o);let{action:a}=he[o];a?a.run():q("query")},s=()=>{t("Loading\u2026"),Co().then(()=>r(0),
o=>t(o.message))};return re("main",null,re("section",{class:"panel","aria-label":"Tour"},re("div",{class:"empty"},re("h1",null,"From zero to your own query in f\
ive minutes"),n?re("p",null,"Each step happens on the real pages. You can leave at any time."):re("p",null,"The tour uses an example with about 1,150 films, the\
ir directors and some actors."," ",C.value.predicates.length>0&&"It adds them to your database, with the predicates that the page Schema then shows."),re("ol",{
class:"chapters"},he.map((o,a)=>re("li",null,re("button",{disabled:!n,onClick:()=>r(a)},a+1,". ",o.title),re("span",{class:"dim"},o.text)))),n?re("button",{class:"\
run",onClick:()=>r(0)},"Start"):re("button",{class:"run",onClick:s},"Load the example and start"),e&&re("p",{role:"status"},e))))}import{Fragment as Mo,h as j}from"../lib/preact.js";import{h as Be}from"../lib/preact.js";var Yi={query:"M4 5l4 5-4 5M10 15h6",graphql:"M10 3l6 3.5v7L10 17l-6-3.5v-7zM10 3L4 13.5h12z",explore:"M5 6a2 2 0 1 0 .01 \
0M15 5a2 2 0 1 0 .01 0M11 15a2 2 0 1 0 .01 0M7 8h6M6 10l4 5M14 9l-2 6",schema:"M3 5h14M3 10h14M3 15h9",data:"M4 5c0-2.7 12-2.7 12 0s-12 2.7-12 0v10c0 2.7 12 2.7\
 12 0V5M4 10c0 2.7 12 2.7 12 0",cluster:"M4 4h12v5H4zM4 11h12v5H4zM7 6.5h.1M7 13.5h.1",tour:"M10 3l2 5 5 2-5 2-2 5-2-5-5-2 5-2z"},Eo=({name:e})=>Be("svg",{viewBox:"\
0 0 20 20","aria-hidden":"true"},Be("path",{d:Yi[e]})),Ro=()=>Be("svg",{viewBox:"0 0 24 24","aria-hidden":"true"},Be("path",{d:"M5 4h6.5a8 8 0 0 1 0 16H5z"}),Be(
"circle",{cx:"5",cy:"4",r:"2.4"}),Be("circle",{cx:"5",cy:"20",r:"2.4"}),Be("circle",{cx:"19.5",cy:"12",r:"2.4"}));import{h as Je,signal as Zi,useEffect as ar,useMemo as Xi,useRef as el,useState as ir}from"../lib/preact.js";var at=Zi(!1);function Lo({entries:e,find:t}){let n=el(
null),[r,s]=ir(""),[o,a]=ir([]),[i,l]=ir(0),c=Xi(e,[]),u=r.trim().toLowerCase(),f=[...c.filter(g=>`${g.label} ${g.detail}`.toLowerCase().includes(u)).slice(0,o.
length>0?8:50),...o];ar(()=>n.current?.showModal(),[]),ar(()=>{l(0);let g=setTimeout(()=>{(u.length>1?t(r).catch(()=>[]):Promise.resolve([])).then(a)},80);return()=>clearTimeout(
g)},[r]),ar(()=>document.getElementById(`found-${i}`)?.scrollIntoView({block:"nearest"}),[i]);let v=g=>{g&&(n.current?.close(),g.open())},E=g=>{let O={ArrowDown:1,
ArrowUp:-1}[g.key];if(O)l((i+O+f.length)%Math.max(f.length,1));else if(g.key==="Enter")v(f[i]);else return;g.preventDefault()};return Je("dialog",{class:"palett\
e",ref:n,"aria-label":"Find",onClose:()=>at.value=!1,onClick:g=>g.target===g.currentTarget&&n.current?.close()},Je("input",{role:"combobox","aria-expanded":"tru\
e","aria-controls":"found","aria-activedescendant":`found-${i}`,"aria-label":"Find a node, page or command",placeholder:"Find a node, page or command",value:r,onInput:g=>s(
g.currentTarget.value),onKeyDown:E}),Je("ul",{id:"found",role:"listbox","aria-label":"Found"},f.map((g,O)=>Je("li",{id:`found-${O}`,role:"option","aria-selected":O===
i,onClick:()=>v(g)},Je("b",{class:"cut"},g.label),Je("span",null,g.detail))),f.length===0&&Je("li",{role:"option","aria-selected":"false"},"Nothing found")))}function jo({pages:e,tabs:t,addTab:n,children:r}){return j(Mo,null,xe.value?null:j("div",{class:"strip",role:"alert"},j("b",null,"No response from ",location.host,
".")," Your text is kept. Trying again every second."),j("nav",{class:"pages","aria-label":"Pages"},j("a",{class:"logo",href:"#query","aria-label":"Dragg"},j(Ro,
null)),e.map(({name:s,title:o})=>j(Mo,{key:s},s==="tour"&&j("span",{class:"fill"}),j("a",{href:`#${s}`,"aria-current":pe.value.page===s?"page":void 0},j(Eo,{name:s}),
o)))),j("header",{class:"top"},j("ul",{class:"tabs","aria-label":"Open queries"},t.map(s=>j("li",{class:s.isCurrent?"on":""},j("button",{class:"cut","aria-curre\
nt":s.isCurrent?"true":void 0,onClick:s.open},s.name),t.length>1&&j("button",{class:"close","aria-label":`Close ${s.name}`,onClick:s.close},"\xD7")))),j("button",
{"aria-label":"New query",onClick:n},"+"),j("span",{class:"fill"}),j("button",{class:"find",onClick:()=>at.value=!0},"Find a node, page or command ",j("kbd",null,
"Ctrl K")),A.value&&j("button",{onClick:yr},"Log out ",A.value.user),j("span",{class:`status ${xe.value?"":"lost"}`},j("i",null),j("span",null,location.hostname,
", ",xe.value?"connected":"no response"))),r)}import{h as Ee,signal as tl,useEffect as nl,useRef as rl}from"../lib/preact.js";var $t=tl(!1),sl=[["Ctrl K","Find a node, page, predicate, saved query or comman\
d"],["Ctrl Enter","Run the query"],["Ctrl Space","Suggest words"],["Ctrl /","Turn lines into comments"],["Arrows","In a graph: follow an edge in that direction"],
["E or Enter","In a graph: show the neighbours of the selected node"],["H","In a graph: hide the selected node"],["+ \u2212 F","In a graph: zoom, and show every\
thing"],["Esc","Close, or select nothing"]];function qo(){let e=rl(null);return nl(()=>e.current?.showModal(),[]),Ee("dialog",{ref:e,"aria-label":"Keys",onClose:()=>$t.
value=!1},Ee("div",{class:"body"},Ee("h2",null,"Keys"),Ee("dl",{class:"keys"},sl.map(([t,n])=>[Ee("dt",null,t),Ee("dd",null,n)])),Ee("form",{method:"dialog",class:"\
row"},Ee("button",{class:"framed"},"Close"))))}import{h as Z}from"../lib/preact.js";function Io(){let e=or.value;if(!e)return null;let{chapter:t,done:n}=We.value,r=e.tasks.every((o,a)=>n[a]),s=t===he.length-1;return Z("aside",{class:"tour panel",
"aria-label":"Tour"},Z("div",{class:"head"},Z("span",{class:"dim"},t+1," of ",he.length),Z("span",{class:"fill"}),Z("button",{"aria-label":"Leave the tour",onClick:()=>kt(
he.length)},"\xD7")),Z("div",{class:"steps",role:"status"},Z("h2",null,e.title),Z("p",null,e.text),e.action&&Z("button",{class:"framed",onClick:e.action.run},e.
action.label),Z("ol",null,e.tasks.map((o,a)=>Z("li",{class:n[a]?"done":""},Z("i",{"aria-label":n[a]?"Done":"To do",role:"img"},n[a]?"\u2713":a+1),Z("span",null,
o.text)))),Z("button",{class:r?"run":"",onClick:()=>kt(t+1)},s?"Finish":r?`Next: ${he[t+1].title}`:"Skip this step")))}var cn=[{name:"query",title:"Query",page:go},{name:"graphql",title:"GraphQL",page:Ks},{name:"explore",title:"Explore",page:Is},{name:"schema",title:"Schema",page:No},
{name:"data",title:"Data",page:Ns},{name:"cluster",title:"Cluster",page:Xr},{name:"tour",title:"Tour",page:Oo}];function ll(){let e=cn.find(n=>n.name===pe.value.
page)??cn[0];il(()=>{document.title=`${e.name==="query"?Dn(J.value):e.title} \xB7 Dragg`});let t=F.value.map(n=>({name:Dn(n),isCurrent:e.name==="query"&&n.id===
J.value.id,open:()=>{Pe.value=n.id,q("query")},close:()=>Rs(n.id)}));return Qe(jo,{pages:cn,tabs:t,addTab:Ao},qe.value?Qe(Ys,null):Qe(e.page,null),Qe(Io,null),$t.
value&&Qe(qo,null),at.value&&Qe(Lo,{entries:cl,find:dl}))}function Ao(){ee(""),q("query")}function cl(){let e=[["Run the query","Ctrl \u21B5",()=>{ke()}],["New \
query","",Ao],["Show all keys","?",()=>$t.value=!0],["Light theme","",()=>Ie.value="light"],["Dark theme","",()=>Ie.value="dark"],["Theme of the system","",()=>Ie.
value="system"]],t=ae.value.filter(r=>r.saved).map(r=>({label:we(r.text),detail:"saved query",open:()=>(ee(r.text,r.values),q("query"))})),n=C.value.predicates.
map(r=>({label:r.predicate,detail:Ct(r),open:()=>(ee(xn(r.predicate)),q("query"))}));return[...cn.map(({name:r,title:s})=>({label:s,detail:"page",open:()=>q(r)})),
...e.map(([r,s,o])=>({label:r,detail:s||"command",open:o})),...t,...n]}async function dl(e){return(await Ot(e)).map(({uid:n,label:r,type:s})=>({label:r,detail:s||
n,open:()=>q("explore",{node:n})}))}addEventListener("keydown",e=>{(e.ctrlKey||e.metaKey)&&e.key.toLowerCase()==="k"&&(e.preventDefault(),at.value=!0);let t=e.composedPath()[0];
e.key==="?"&&!t.isContentEditable&&!/^(INPUT|TEXTAREA|SELECT)$/.test(t.tagName)&&($t.value=!0)});function Do(){let{page:e,parameters:t}=pe.value,n=t.get("text");
e!=="query"||n===null||(ee(n,JSON.parse(t.get("values")??"{}")),Ft("query"))}Do();addEventListener("hashchange",Do);al(Qe(ll,null),document.body);Rr();ol(()=>{!xe.
value||qe.value&&!A.value||(ie().catch(()=>{}),Hr().catch(()=>{}))});Tr();
