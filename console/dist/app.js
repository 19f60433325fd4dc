import{effect as cc,h as at,render as dc,useEffect as uc}from"../lib/preact.js";var b=(e,n)=>({form:e,text:n}),Qe={pagerank:b("pagerank(p, iterations: 20, damping: 0.85)","The nodes of the edges p, the most important first."),components:b("\
components(p)","The nodes of the edges p, each with the smallest uid that is connected to it."),strong_components:b("strong_components(p)","Like components, for\
 nodes that reach each other in the direction of p."),label_propagation:b("label_propagation(p, iterations: 10)","Communities, by the most frequent label of the\
 neighbors."),louvain:b("louvain(p, resolution: 1)","Communities with many edges p inside, and few between them."),triangles:b("triangles(p)","The nodes of the \
edges p, each with its number of triangles."),clustering:b("clustering(p)","The nodes of the edges p, each with the fraction of its pairs of neighbors that have\
 an edge."),distances:b("distances(p, from: 0x1)","The nodes that the edges p reach from a start, the nearest first."),betweenness:b("betweenness(p, samples: 10\
0)","The nodes of the edges p, each with the number of shortest paths through it.")},Ma=[["nodes",b("nodes: type(T)","Only these nodes belong to the graph, also\
 without edges."),Object.keys(Qe)],["weight",b("weight: f","The facet with the weights of the edges."),["pagerank","label_propagation","louvain","distances"]],[
"directed",b("directed: false","Whether the direction of edges matters."),["pagerank","clustering","distances","betweenness"]],["iterations",b("iterations: 20",
"The maximum number of iterations."),["pagerank","label_propagation","louvain"]],["damping",b("damping: 0.85","The part of its rank that a node passes on."),["p\
agerank"]],["resolution",b("resolution: 1","A higher value finds smaller communities."),["louvain"]],["from",b("from: uid(v)","The start."),["distances"]],["dep\
th",b("depth: 3","The maximum number of edges from the start."),["distances"]],["samples",b("samples: 100","Estimates the result from the paths of so many nodes\
."),["betweenness"]]],Mr=e=>Object.fromEntries(Ma.filter(n=>n[2].includes(e)).map(n=>[n[0],n[1]])),St={eq:b("eq(p, a, b)","Nodes whose p equals one of the value\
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
p, [lon, lat])","Nodes whose polygon contains a point."),intersects:b("intersects(p, [[\u2026]])","Nodes whose polygon overlaps another one.")},Ln={first:b("fir\
st: 10","Only the first nodes."),offset:b("offset: 10","Skips nodes."),after:b("after: 0x2a","Only nodes with a greater uid."),orderasc:b("orderasc: p","Sorts b\
y a predicate, the smallest first."),orderdesc:b("orderdesc: p","Sorts by a predicate, the largest first.")},Mn={"@filter":b("@filter(\u2026)","Keeps the nodes \
that fulfil a condition."),"@cascade":b("@cascade","Omits nodes that lack one of the fields."),"@normalize":b("@normalize","Returns one flat object for each pat\
h, with the fields that have another key."),"@recurse":b("@recurse(depth: 3)","Requests the same fields again below every edge."),"@groupby":b("@groupby(p)","Gr\
oups nodes by a value."),"@facets":b("@facets","Returns the facets of an edge.")},jn={uid:b("uid","The uid of the node."),count:b("count(p)","The number of valu\
es or edges."),expand:b("expand(_all_)","Every field of the node's types."),val:b("val(x)","The value of a variable for the node."),score:b("score()","The score\
 that the search or algorithm of the block has computed."),math:b("math(a + b)","A value that is computed from variables.")},it=["int","float","bigfloat","exact",
"year","month","day","hour","bool"],ja={lt:it,le:it,ge:it,gt:it,between:it,eq:[...it,"hash","term","fulltext","search","ngram","sha256"],anyofterms:["term"],allofterms:[
"term"],anyoftext:["fulltext","search"],alloftext:["fulltext","search"],search:["search"],ngram:["ngram"],regexp:["trigram"],match:["trigram"],near:["geo"],within:[
"geo"],contains:["geo"],intersects:["geo"]};function Bt(e,n){let t=ja[e];return!t||t.some(r=>n.includes(r))?void 0:t}var _a=[["comment",/#[^\n]*/y],["string",/"(?:[^"\\\n]|\\.)*"?/y],["variable",/\$\w*/y],["spread",/\.\.\.\s*\w*/y],["directive",/@(?=filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if|lang|index|reverse|count|upsert)\w+/y],
["language",/@[\w:.*-]*/y],["number",/-?\d+(?:\.\d+)?(?![\w.])/y],["word",/<~?[^>\n]*>?|~?<[^>\n]*>?|~?[\p{L}_][\p{L}\p{N}_.-]*|~|0x[0-9a-fA-F]+|\d[\w-]*/uy]],Tt=new Set(
["has","eq","lt","le","gt","ge","between","anyofterms","allofterms","anyoftext","alloftext","ngram","regexp","match","near","within","contains","intersects","ui\
d_in","checkpwd","count","similar_to","nearest","search","highlight"]),jr=new Set(["uid","type","val","math","min","max","sum","avg","expand","len","distance","\
score","fuse"]);function he(e){let n=[],t=[{place:"top",owner:"",argument:0,key:""}];for(let r=0;r<e.length;){if(/\s/.test(e[r])){r++;continue}let o=t.at(-1),[s,
a]=Aa(e,r,o),i={kind:s,text:a,from:r,to:r+a.length,place:o.place,role:""};r=i.to,s==="mark"?Fa(i,n,t):s==="word"&&(i.role=qa(i,o,e)),s!=="comment"&&n.push(i)}return{
tokens:n,frames:t}}function Aa(e,n,t){if(e[n]==="/"&&t.owner==="regexp"){let r=/\/(?:[^/\\\n]|\\.)*\/?\w*/y;return r.lastIndex=n,["pattern",r.exec(e)[0]]}for(let[
r,o]of _a){o.lastIndex=n;let s=o.exec(e);if(s?.[0])return[r,s[0]]}return["mark",e[n]]}function Fa(e,n,t){let r=t.at(-1);switch(e.text){case"(":case"{":t.push(Da(
e.text,n,r));break;case")":case"}":t.length>1&&t.pop();break;case",":r.argument++,r.key="";break;case":":r.key=n.at(-1)?.text??""}}function Da(e,n,t){let r=n.at(
-1),o=r?.kind==="word"||r?.kind==="directive"?r.text.toLowerCase():(r?.kind==="language",""),s=i=>({place:i,owner:o,argument:0,key:""});if(e==="(")return t.place===
"top"?s(o==="schema"?"schema":"parameters"):o==="@filter"?s("filter"):o==="@groupby"?s("group"):r?.kind==="directive"||t.place==="directive"?s("directive"):t.place===
"blocks"?s("options"):t.place==="filter"&&r?.text==="("||t.place==="filter"&&/^(and|or|not)$/.test(o)?s("filter"):t.place==="body"&&!Tt.has(o)&&!jr.has(o)?s("op\
tions"):s("arguments");if(/^(set|delete)$/.test(o)&&(t.place==="blocks"||t.place==="quads"))return s("quads");if(t.place==="quads"||t.place==="schema")return s(
t.place);if(t.place!=="top")return s(o==="query"&&t.owner==="upsert"||o==="mutation"?"blocks":"body");let a=n.findLast(i=>i.place==="top"&&(i.role==="keyword"||
i.text==="}"))?.text.toLowerCase();return s(a==="fragment"?"body":a==="schema"?"schema":"blocks")}function qa(e,n,t){let r=/^\s*(\bas\b|[:({@]|)/.exec(t.slice(e.
to,e.to+40))?.[1],o=e.text.toLowerCase();switch(n.place){case"top":return/^(query|fragment|schema|upsert|mutation)$/.test(o)?"keyword":"block";case"blocks":return/^(as|var|shortest|set|delete|query|mutation)$/.
test(o)?"keyword":"block";case"options":return r===":"?"keyword":n.key==="func"||o==="score"&&r==="("?"function":/^order(asc|desc)$/.test(n.key)&&r!=="("?"predi\
cate":"";case"filter":return/^(and|or|not)$/.test(o)?"keyword":"function";case"arguments":return n.owner==="type"?"type":r==="("?"function":Object.hasOwn(Qe,n.owner)?
r===":"?"keyword":n.key?"":"predicate":n.argument===0&&Tt.has(n.owner)&&o!=="uid"?"predicate":"";case"group":return r==="("?"function":"predicate";case"body":return r===
":"||r==="as"?"alias":o==="as"?"keyword":r==="("&&(Tt.has(o)||jr.has(o))?"function":o==="uid"?"keyword":"predicate";default:return""}}var Pt=e=>e.replace(/^[<~]+|>$/g,
"");function Ut(e){return[...(/^[^{]*?\bquery\b[^({]*\(([^)]*)\)/s.exec(e.replace(/#[^\n]*/g,""))?.[1]??"").matchAll(/(\$\w+)\s*:\s*(\w+)(!?)\s*(?:=\s*("(?:[^"\\]|\\.)*"|[^\s,]+))?/g)].
map(([,t,r,o,s])=>({name:t,type:r,required:o==="!",initial:s?.startsWith('"')?JSON.parse(s):s??""}))}var Nt=e=>/^\s*(upsert\b|mutation\b|\{\s*(set|delete)\s*\{)/.
test(e.replace(/#[^\n]*/g,""));function Oe(e){let n=/^\s*#\s*(\S[^\n]*)/.exec(e)?.[1];return n?n.trim():Nt(e)?"Change":/\bquery\s+(\w+)/.exec(e)?.[1]??he(e).tokens.
find(r=>r.place==="blocks"&&r.role==="block")?.text??"Untitled"}var Ia=50;function Qt(e){let n=e.type==="uid"?"edge":e.type+(e.lang?"@":"");return[e.list&&e.type!=="uid"?`[${n}]`:n,...e.tokenizer??[],e.count?"count":""].filter(
Boolean).join(" ")}function Ar(e,n,t){let r=e.slice(0,n),o=/(?:\.\.\.|[$@~]|<)?[\p{L}\p{N}_.]*$/u.exec(r)[0],s=n-o.length,a=he(r.slice(0,s)),i=a.tokens.at(-1);if(i?.
kind==="string"&&i.to===s&&!/[^\\]"$/.test(i.text)||/#[^\n]*$/.test(r))return;let c=i!==void 0&&i.to===s,d=o.startsWith("@")?c&&i.kind==="word"?Ba(e):Je(Mn):Ga(
a,e,t,o),u=o.toLowerCase(),p=d.filter(g=>g.label.toLowerCase().includes(u)||g.label.toLowerCase().startsWith(u));return p.sort((g,C)=>Number(C.label.toLowerCase().
startsWith(u))-Number(g.label.toLowerCase().startsWith(u))),{from:s,suggestions:p.slice(0,Ia)}}function Ga({tokens:e,frames:n},t,r,o){let s=n.at(-1),a=!n.some(i=>i.
place==="filter"||i.place==="body");if(o.startsWith("$"))return[...new Set(t.match(/\$\w+/g))].filter(i=>i!==o).map(i=>({label:i}));if(o.startsWith("..."))return _r(
t);switch(s.place){case"top":return[{label:"query",detail:"with variables",apply:`query name($a: string) {
  
}`},{label:"fragment",detail:"named fields",apply:`fragment name {
  
}`}];case"blocks":return[{label:"q(func: \u2026)",apply:"q(func: "},{label:"var(func: \u2026)",apply:"var(func: ",info:"A block that does not appear in the resu\
lt."}];case"options":return s.key==="func"?Je({...St,...Qe},"(").filter(i=>i.label!=="uid_in"):s.key.startsWith("order")?r.predicates.filter(i=>i.type!=="uid").
map(Ct):s.key?[]:[...n.at(-2)?.place==="blocks"&&s.argument===0?[{label:"func",apply:"func: "}]:[],...Je(Ln,": ")];case"filter":return e.at(-1)?.text===")"?[{label:"\
and"},{label:"or"}]:[...Je(St,"("),{label:"not"}];case"arguments":return za(s,a,t,r);case"group":return r.predicates.map(Ct);case"body":return[...Dr(r),...Je(jn),
..._r(t)];default:return[]}}function za(e,n,t,r){if(e.owner==="type"||e.owner==="expand")return[...e.owner==="expand"?[{label:"_all_"}]:[],...r.types.map(s=>({label:s.
name,detail:"type"}))];if(Object.hasOwn(Qe,e.owner))return Wa(e,r);if(e.argument>0)return[];if(!Tt.has(e.owner))return[...new Set([...t.matchAll(/([\w]+)\s+as\b/g)].
map(s=>s[1]))].map(s=>({label:s,detail:"variable"}));let o=r.predicates.filter(s=>!n||!Bt(e.owner,s.tokenizer??[]));return e.owner==="has"||e.owner==="count"?Dr(
{...r,predicates:o}):o.filter(s=>s.type!=="uid").map(Ct)}function Wa(e,n){if(e.key==="nodes")return Je(St,"(").filter(r=>!/^(uid_in|search|nearest|fuse)$/.test(
r.label));if(e.key)return[];let t=n.predicates.filter(r=>r.type==="uid").map(Ct);return e.argument===0?t:[...Je(Mr(e.owner),": "),...t]}var Fr=e=>/^~?[\w.-]+$/.
test(e)?e:`<${e}>`,Ct=e=>({label:Fr(e.predicate),detail:Qt(e)});function Dr(e){let n=e.predicates.filter(t=>t.reverse).map(t=>({label:`~${Fr(t.predicate)}`,detail:"\
edge backwards"}));return[...e.predicates.map(Ct),...n,{label:"dgraph.type",detail:"[string]"}]}var _r=e=>[...e.matchAll(/\bfragment\s+(\w+)/g)].map(n=>({label:`\
...${n[1]}`,detail:"fragment"}));function Ba(e){return[...[...new Set(["en",...[...e.matchAll(/@([a-z]{2})\b/g)].map(t=>t[1])])].map(t=>({label:`@${t}`})),{label:"\
@.",detail:"any language"},{label:"@*",detail:"all languages"}]}var Je=(e,n="")=>Object.entries(e).map(([t,{form:r,text:o}])=>({label:t,detail:r,info:o,apply:r.
startsWith(`${t}(`)?`${t}(`:t+(n===": "?n:"")}));function qr(e,n,t){let r=he(e).tokens.find(i=>i.from<=n&&n<i.to);if(!r)return;let o=r.text.toLowerCase(),s=r.role===
"predicate"?void 0:Mn[o]??(r.role==="function"?St[o]??Qe[o]:void 0)??jn[o]??Ln[o],a=t.predicates.find(i=>i.predicate===Pt(r.text));return s?{from:r.from,to:r.to,
text:`${s.form}
${s.text}`}:a&&r.role==="predicate"?{from:r.from,to:r.to,text:`${a.predicate}: ${Qt(a)}`}:void 0}import{signal as Qa}from"../lib/preact.js";import{signal as An}from"../lib/preact.js";var _n="dragg.session",F=An(JSON.parse(sessionStorage.getItem(_n)??"null")??void 0);F.subscribe(e=>{e?sessionStorage.
setItem(_n,JSON.stringify(e)):sessionStorage.removeItem(_n)});var He=An(!1);function Jt(){return F.value?{"X-Dgraph-AccessToken":F.value.access}:{}}var Ve=An(void 0),
Ir=0,Ua=9*6e4;async function Gr(){return F.value?((Ve.value===void 0||Ir<Date.now())&&(Ir=Date.now()+Ua,Ve.value=await Fn({refresh_token:F.value.refresh},"?oper\
ator=true").then(e=>e.access,()=>"")),Ve.value?{Authorization:`Bearer ${Ve.value}`}:{}):{}}async function zr(e,n,t){let r=await Fn({userid:e,password:n,namespace:t});
F.value={user:e,namespace:t,...r},Ve.value=void 0,He.value=!1}function Wr(){F.value=void 0,He.value=!0}async function Br(){let e=F.value;if(!e)return!1;try{return F.
value={...e,...await Fn({refresh_token:e.refresh})},!0}catch{return F.value=void 0,!1}}async function Fn(e,n=""){let r=await(await fetch(`/login${n}`,{method:"P\
OST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e)})).json();if(r.errors)throw new Error(r.errors[0].message);return{access:r.data.accessJWT,
refresh:r.data.refreshJWT}}var Ee=Qa(!0),J=class extends Error{class;line;column;constructor(n,t={}){super(n),this.class=t.class??"",this.line=t.line??0,this.column=t.column??0}},Dn=class extends Error{constructor(){
super(`no response from ${location.host}`)}};async function $(e,n={}){let t=await Ur(e,n),r=await Qr(t);Jr(t,r)&&!e.startsWith("/v1/")&&await Br()&&(t=await Ur(
e,n),r=await Qr(t)),Jr(t,r)&&!F.value&&(He.value=!0);let o=Vr(r)??Hr(t,r);if(o&&!(n.keepData&&r.data))throw o;return r}async function Ur(e,n){let t=e.startsWith(
"/v1/")?await Gr():Jt();n.type&&(t["Content-Type"]=n.type);let r=n.method??(n.body===void 0?"GET":"POST");try{let o=await fetch(e,{method:r,headers:t,body:n.body,
signal:n.signal});return Ee.value=!0,o}catch(o){throw n.signal?.aborted?o:(Ee.value=!1,new Dn)}}Object.defineProperty(BigInt.prototype,"toJSON",{value(){return JSON.
rawJSON(String(this))}});function Ja(e,n,{source:t=""}={}){return typeof n=="number"&&!Number.isSafeInteger(n)&&/^-?\d+$/.test(t)?BigInt(t):n}async function Qr(e){
let n=await e.text();try{let t=/^\/(query|mutate|graphql)/.test(new URL(e.url).pathname)&&/\d{16}/.test(n);return n===""?{}:JSON.parse(n,t?Ja:void 0)}catch{return{
errors:[{message:n.slice(0,1e3)}]}}}function Vr(e){let{errors:n}=e??{};return n?.[0]&&new J(n.map(t=>t.message).join(`
`),{...n[0].locations?.[0],...n[0].extensions})}function Hr(e,n){if(e.ok)return;let{code:t,message:r}=n??{};return new J(r??`the server returned status ${e.status}`,
{class:t})}function Jr(e,n){return(Vr(n)??Hr(e,n))?.class==="unauthenticated"}function Kr(){let e=0;setInterval(()=>{e++,!document.hidden&&(!Ee.value||e%5===0)&&
$("/health").catch(()=>{})},1e3)}var Va=16<<20;async function H(e,n={}){let t=n.explain?"explain=true":"debug=true&profile=true",r=await $(`/query?${t}&response-size=${Va}${n.timeout?`&query-ti\
meout=${n.timeout}`:""}`,{type:"application/json",body:JSON.stringify({query:e,variables:n.values??{}}),signal:n.signal}),o=r.extensions??{};return{data:r.data??
{},milliseconds:(o.server_latency?.total_ns??0)/1e6,plan:o.profile??o.explain??[],unknownPredicates:o.unknown_predicates??[]}}async function Ot(e,n={}){let{data:t}=await H(
e,{values:n});return Object.values(t)[0]??[]}async function Yr(e,n){let{data:t,extensions:r}=await $("/mutate",{type:e.trimStart().startsWith("[")?"application/\
json":"application/rdf",body:e,signal:n}),o=r?.txn??{},s=o.preds??[];return{startTs:o.start_ts??0,hash:o.hash??"",keys:o.keys??[],preds:s,predicates:[...new Set(
s.map(a=>a.replace(/^\d+-\d+-/,"")))].sort(),edges:r?.metrics?.num_uids?.mutation_cost??0,uids:t.uids??{}}}async function qn(e,n){let t=e.hash?`&hash=${encodeURIComponent(
e.hash)}`:"",r=JSON.stringify({keys:e.keys,preds:e.preds});await $(`/commit?startTs=${e.startTs}${t}${n?"":"&abort=true"}`,{type:"application/json",body:r})}import{computed as Zr,signal as Xr}from"../lib/preact.js";var P=Xr({predicates:[],types:[]}),je=Xr(!1),B=Zr(()=>new Map(P.value.predicates.map(e=>[e.predicate,e]))),Et=e=>e.startsWith("dgraph.");async function we(){let{
data:e}=await $("/query",{type:"application/dql",body:"schema {}"});P.value={predicates:(e.schema??[]).filter(n=>!Et(n.predicate)),types:(e.types??[]).filter(n=>!Et(
n.name))},je.value=!0}function R(e){let[,n,t]=/^(~?)(.*)$/s.exec(e);return/^[\w.-]+$/.test(t)?e:`${n}<${t}>`}var _e=Zr(()=>{let e=t=>{let r=t.predicate.split(/[./]/).
at(-1),o=["name","title","label"].indexOf(r);return o>=0?o+(r===t.predicate?0:3):t.unique?6:7};return P.value.predicates.filter(t=>(t.type==="string"||t.type===
"default")&&e(t)<7).sort((t,r)=>e(t)-e(r)).map(t=>t.predicate)});function ve(e){for(let n of _e.value){let t=Object.keys(e).filter(a=>a===n||a.startsWith(`${n}@`)),
r=[...navigator.languages.map(a=>a.slice(0,2)),"en"],o=t.find(a=>a===n)??t.find(a=>r.some(i=>a.includes(`@${i}`)))??t[0],s=o&&e[o];if(s)return String(Array.isArray(
s)?s[0]:s)}return String(e.uid??"")}async function Vt(e,n=10,t){let r=e.trim();if(/^0x[0-9a-f]+$/i.test(r))return[{uid:r,label:r,type:"uid"}];let o=_e.value.slice(0,4).flatMap((l,c)=>Ha(l,r).map((d,u)=>`\
q${c}_${u}(func: ${d}, first: ${n}) { uid dgraph.type label: ${lt(l)} }`));if(r===""||o.length===0)return[];let{data:s}=await H(`{ ${o.join(`
`)} }`,{signal:t}),a=new Map;for(let l of Object.values(s).flat())a.set(String(l.uid),In(l));let i=l=>l.label.toLowerCase()===r.toLowerCase()?0:l.label.toLowerCase().
startsWith(r.toLowerCase())?1:2;return[...a.values()].sort((l,c)=>i(l)-i(c)||l.label.localeCompare(c.label)).slice(0,n)}function In(e){let n=e.label??ve(e);return{
uid:String(e.uid),label:String(Array.isArray(n)?n[0]:n),type:Gn(e)}}var Gn=e=>String(e["dgraph.type"]?.[0]??""),lt=e=>R(e)+(B.value.get(e)?.lang?"@en:.":"");function Ae(){
let e=_e.value[0];return e?`name: ${lt(e)}`:"uid"}function Ha(e,n){let{lang:t,tokenizer:r=[]}=B.value.get(e),o=R(e)+(t?"@.":""),s=JSON.stringify(n),a=r.some(i=>i!==
"trigram")?[`eq(${o}, ${s})`]:[];return r.includes("trigram")&&n.length>=3?[...a,`regexp(${o}, /${n.replace(/[^\p{L}\p{N}\s]/gu,"\\$&")}/i)`]:r.includes("term")?
[...a,`allofterms(${o}, ${s})`]:r.includes("fulltext")?[...a,`alloftext(${o}, ${s})`]:a}function es(e){let n=Ae(),t=e.predicates.filter(l=>l.type==="uid"),r=t.findLast(l=>l.count&&l.list)??t[0],o=e.predicates.find(l=>l.type==="datetime"),s=e.predicates.
find(l=>l.tokenizer?.includes("term")),a=[],i=(l,c)=>a.push({title:l,text:`# ${l}
{
${c}
}
`});if(r){let l=R(r.predicate);i(`Which nodes have the most ${r.predicate}?`,`  var(func: has(${l})) { n as count(${l}) }
  most(func: uid(n), orderdesc: val(n), first: 3) {
    ${n}
    count(${l})
    ${l} (first: 20) { ${n} }
  }`)}if(o){let l=R(o.predicate);i(`What has the latest ${o.predicate}?`,`  latest(func: has(${l}), orderdesc: ${l}, first: 10) {
    ${n}
    ${l}
  }`)}if(s){let l=R(s.predicate);i(`Search the words of ${s.predicate}`,`  found(func: anyofterms(${l}${s.lang?"@.":""}, "moon star"), first: 20) {
    ${n}
  }`)}if(a.length===0&&e.predicates[0]){let{predicate:l}=e.predicates[0];a.push({title:`Ten nodes with ${l}`,text:zn(l)})}return a.slice(0,3)}function zn(e){let t=B.
value.get(e)?.type==="uid"?`${R(e)} (first: 10) { ${Ae()} }`:lt(e),r=_e.value[0]===e?"uid":Ae();return`# Ten nodes with ${e}
{
  nodes(func: has(${R(e)}), first: 10) {
    ${r}
    ${t}
  }
}
`}import{signal as Ka}from"../lib/preact.js";var Ya=500,ye=Ka([]),Za=new Promise(e=>{let n=indexedDB.open("dragg",1);n.onupgradeneeded=()=>n.result.createObjectStore(
"queries",{keyPath:"text"}),n.onsuccess=()=>e(n.result),n.onerror=()=>e(void 0)});async function ts(){return(await Za)?.transaction("queries","readwrite").objectStore(
"queries")}async function ns(){let e=(await ts())?.getAll();e&&(e.onsuccess=()=>ye.value=[...ye.value,...e.result].sort((n,t)=>t.at-n.at))}async function Wn(e){
let n=ye.value.find(t=>t.text===e.text);await rs({...e,at:Date.now(),saved:n?.saved})}async function Ht(e,n,t){let r=ye.value.find(o=>o.text===e);await rs({...r??
{text:e,values:n,at:Date.now()},saved:t})}async function rs(e){let n=[e,...ye.value.filter(o=>o.text!==e.text)].sort((o,s)=>s.at-o.at),t=n.filter(o=>!o.saved).slice(
Ya);ye.value=n.filter(o=>!t.includes(o));let r=await ts();r?.put(e);for(let o of t)r?.delete(o.text)}import{h as ct}from"../lib/preact.js";function K(e){let n=["B","kB","MB","GB","TB"],t=0;for(;e>=1e3&&t<n.length-1;t++)e/=1e3;return`${t===0||e>=100?Math.round(e):e.toFixed(1)} ${n[t]}`}function Rt(e){
return e<1?"less than a second":e<100?`${Math.round(e)} s`:e<6e3?`${Math.round(e/60)} min`:`${Math.round(e/3600)} h`}function re(e,n){if(!e)return"";let t=new Date(
e),r=((n?Date.parse(n):Date.now())-t.getTime())/1e3,o=t.toLocaleString("sv");return r>86400?o:`${o.slice(11)}, ${Rt(Math.max(1,r))} ago`}import{h as L,useEffect as ei,useRef as ti,useState as as}from"../lib/preact.js";import{signal as Xa}from"../lib/preact.js";function ss(){let[e,n]=location.hash.slice(1).split("?",2);return{page:e||"query",parameters:new URLSearchParams(n)}}
var se=Xa(ss());addEventListener("hashchange",()=>se.value=ss());function D(e,n={}){location.hash=os(e,n)}function Kt(e,n={}){history.replaceState(null,"",`#${os(
e,n)}`)}function os(e,n){let t=new URLSearchParams(n).toString();return t?`${e}?${t}`:e}var ni=["Cluster","Queries","Backups","Feeds","Adapters","Users"],Bn=e=>e instanceof J&&e.class==="denied";function ee(e,n=2){let[t,r]=as({}),[o,s]=as(""),a=ti(
{started:0,running:0,isDenied:!1}).current,i=async()=>{let c=++a.started;a.running++;let d=await e().then(u=>({value:u,error:void 0}),u=>({error:u}));a.running--,
a.isDenied=Bn(d.error),c===a.started&&r(u=>({...u,...d}))};return ei(()=>{i();let c=setInterval(()=>!document.hidden&&!a.isDenied&&a.running===0&&void i(),n*1e3);
return()=>clearInterval(c)},[]),{...t,refusal:o,act:c=>(s(""),c().then(()=>(i(),!0),d=>(s(d.message),!1)))}}function oe({title:e,live:n,children:t}){return L("m\
ain",{class:"cluster"},L("h1",{class:"hidden"},e),L("nav",{class:"views wrap","aria-label":"Operations"},ni.map(r=>L("a",{href:`#${r.toLowerCase()}`,"aria-curre\
nt":se.value.page===r.toLowerCase()?"page":void 0},r==="Cluster"?"Overview":r))),[n.refusal,!Bn(n.error)&&n.error?.message].map(r=>r&&L("p",{class:"panel notice\
 error",role:"alert"},r)),Bn(n.error)?L("p",{class:"panel notice"},e==="Users"?"Only guardians see the users.":"Only operators see the state of the cluster. Log\
 in as a guardian of namespace 0."):t)}function xe({title:e,columns:n,rows:t,empty:r,tools:o,children:s}){return L("section",{class:"panel","aria-label":e},L("d\
iv",{class:"head wrap"},L("h2",null,e),o),t?.length===0&&L("p",{class:"notice dim"},r),t?.[0]&&L("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Lis\
t of ${e}`},L("table",{class:"list"},L("thead",null,L("tr",null,n.map(a=>L("th",null,a)))),L("tbody",null,t.map(a=>L("tr",null,a.map(i=>L("td",null,i))))))),s)}
function Re({action:e,fields:n,act:t,change:r}){let o=s=>{t(()=>r(...new FormData(s).values())).then(a=>a&&s.reset())};return L("form",{class:"entry","aria-labe\
l":e,onSubmit:s=>(s.preventDefault(),o(s.currentTarget))},n.map(([s,a])=>{let i={name:s,required:!s.endsWith("?")};return L("label",null,s.replace("?"," (option\
al)"),Array.isArray(a)?L("select",{...i},a.map(l=>L("option",{value:l},l))):s==="Password"?L("input",{...i,type:"password",autocomplete:"new-password"}):L("inpu\
t",{...i,placeholder:a,autocomplete:s==="User"?"username":"off"}))}),L("button",{class:"framed"},e))}var Ke=({name:e,effect:n,remove:t})=>L("button",{class:"dan\
ger","aria-label":`Remove ${e}`,onClick:()=>confirm(`Remove ${e}? ${n}`)&&t()},"Remove\u2026");var ri=6e4;async function si(){let e=["name","position","error","time","written"].map(r=>`${r}: adapter.${r}`).join(" "),{data:n}=await H(`{ adapters(func: has(\
adapter.name)) { ${e} }
    refusals(func: has(adapter.refusal), first: 100) { of: adapter.refusal_of text: adapter.refusal } }`),t=(n.refusals??[]).map(({of:r,text:o})=>{let s=JSON.parse(
String(o));return[String(r),s.table,s.key,`${s.by}: ${s.reason}`,re(s.since)]});return{adapters:n.adapters??[],refusals:t}}function oi({error:e,position:n,written:t=""}){
let r=e||n&&!(Date.now()-Date.parse(t)<ri)&&"stopped";return r?ct("span",{class:"bad"},r):n?"running":"copying"}function is(){let e=ee(si,5),n=e.value?.adapters.
map(t=>[t.name,oi(t),re(t.time),re(t.written),ct("code",null,t.position)]);return ct(oe,{title:"Adapters",live:e},ct(xe,{title:"Adapters",columns:["Name","State",
"Last change received","Last write","Position"],rows:n,empty:"No adapter that you may see connects another database. Start one with dragg adapter run."}),n?.[0]&&
ct(xe,{title:"Rows that are set aside",columns:["Adapter","Table","Key","Refused by","Since"],rows:e.value.refusals,empty:"None."},ct("p",{class:"notice small d\
im"},"Up to 100 rows. dragg adapter status --json lists all.")))}import{h as v,useState as bi}from"../lib/preact.js";import{h as Qn,useMemo as ai}from"../lib/preact.js";import{h as ut,useEffect as ps,useRef as Un}from"../lib/preact.js";import{signal as ls}from"../lib/preact.js";var cs="dragg.theme",ds=matchMedia("(prefers-color-scheme: dark)"),Ye=ls(localStorage.getItem(cs)??"system"),dt=ls(!1);
function us(){dt.value=Ye.value==="dark"||Ye.value==="system"&&ds.matches,document.documentElement.dataset.theme=dt.value?"dark":"light"}Ye.subscribe(e=>{localStorage.
setItem(cs,e),us()});ds.addEventListener("change",us);var ke=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function ms({title:e,unit:n,colourName:t,times:r,values:o}){let s=Un(null),a=Un(void 0),i=Un([[],[]]);i.current=[r,o.map(c=>isNaN(c)?null:c)],ps(()=>{let c=!0;return import("./charts.js").
then(({createChart:d})=>{!c||!s.current||(a.current=d(s.current,ke(t),ke("dim"),ke("line")),a.current.set(...i.current))}),()=>{c=!1,a.current?.remove(),a.current=
void 0}},[dt.value]),ps(()=>a.current?.set(...i.current),[r]);let l=o.slice(-2).findLast(c=>!isNaN(c));return ut("figure",null,ut("figcaption",null,ut("span",{class:"\
dim"},e)," ",ut("b",null,l===void 0?"\u2013":l<10?l.toFixed(1):Math.round(l))," ",ut("span",{class:"dim"},n)),ut("div",{ref:s,"aria-hidden":"true"}))}var ii=[["Queries","a second",e=>e.queries],["99 % of queries take at most","ms",e=>e.p99_ms||NaN],["Changes","a second",e=>e.changes],["Failed requests","a sec\
ond",e=>e.failures],["Lag","s",e=>e.lag_ms/1e3],["Processor","% of one",e=>e.processors_used*100],["Memory","MB",e=>e.memory_bytes/1e6]];function Yt({live:e,note:n,
isZero:t}){let{times:r,points:o}=ai(()=>{let s=new Map(e.value?.points.map(c=>[Date.parse(c.time)/1e3,c])),a=Math.floor((e.value?Date.parse(e.value.time):Date.now())/
1e4)*10,i=Array.from({length:360},(c,d)=>a-3590+10*d),l=i.slice(Math.min(354,i.findIndex(c=>s.has(c))));return{times:l,points:l.map(c=>s.get(c))}},[e.value]);return Qn(
"section",{class:"panel charts","aria-label":"Charts"},ii.slice(t?5:0).map(([s,a,i],l)=>Qn(ms,{title:s,unit:a,colourName:`n${l+1}`,times:r,values:o.map(c=>c?i(c):
NaN)})),Qn("p",{class:e.error?"bad":"small dim"},e.error?.message??n))}import{h as G,useMemo as mi,useState as Ps}from"../lib/preact.js";var Zt=e=>[e.leader&&"leads",e.joining?"receiving the data":e.learner&&"learner",e.draining&&"draining"].filter(Boolean).join(", "),Jn=()=>$("/v1/nodes"),Vn=async()=>(await $(
"/v1/tablets")).tablets;async function fs(){let e=$("/v1/queries").catch(()=>({queries:[]})),[n,t,r,o,s,a,i]=await Promise.all([Jn(),$("/v1/groups"),Vn(),$("/v1\
/moves"),$("/v1/operations"),$("/v1/rebalance/plan"),$("/v1/topology")]);return{queries:(await e).queries,nodes:n.nodes,groups:t.groups,tablets:r,moves:o.moves,
operations:s.operations,plan:a,sites:i}}var te=(e,n,t={})=>$(`/v1/${n}`,{method:e,type:"application/json",body:JSON.stringify(t)}),gs=(e,n)=>te("POST",`nodes/${e}\
/${n?"drain":"undrain"}`),bs=(e,n)=>te("POST",`groups/${e}/leader`,{node:n}),vs=(e,n)=>te("POST",`tablets/${encodeURIComponent(e.predicate)}/move`,{group:n,namespace:e.
namespace});function ys(e,n){let t=`tablets/${encodeURIComponent(e.predicate)}/pin`;return n?te("PUT",t,{group:e.group,namespace:e.namespace}):te("DELETE",`${t}\
?namespace=${e.namespace}`)}var hs=e=>te("POST",`tablets/${encodeURIComponent(e.predicate)}/join`,{namespace:e.namespace}),ws=e=>te("DELETE",`nodes/${e.id}?kind\
=${e.kind}`),xs=e=>te("DELETE",`moves/${e}`),ks=e=>te("DELETE",`queries/${e}`),$s=()=>te("POST","rebalance/run"),Xt=async(e={})=>await te("POST","nodes",e);import{computed as li,signal as Ss}from"../lib/preact.js";var Lt=2,Hn=1,pt=Ss(void 0),Fe=Ss(!1);async function Ts(){if(Fe.value=!1,!F.value){pt.value=void 0;return}let e="{ getCurrentUser { groups { name rules { predic\
ate permission } } } }",{data:n}=await $("/admin",{type:"application/json",body:JSON.stringify({query:e})}),t=n?.getCurrentUser?.groups??[],r=new Map;for(let o of t.
flatMap(s=>s.rules??[]))r.set(o.predicate,(r.get(o.predicate)??0)|o.permission);Fe.value=t.some(o=>o.name==="guardians"),pt.value=Fe.peek()?void 0:r}function De(e,n){
return pt.value?(n===void 0?[...pt.value.values()]:[pt.value.get(n)??0,pt.value.get("dgraph.all")??0]).some(r=>(r&e)!==0):!0}var ci=/^(localhost|.*\.localhost|127\..*|\[::1\])$/.
test(location.hostname),q=li(()=>F.value?Ve.value===""?"Only guardians of namespace 0 can change the cluster.":"":ci||location.protocol==="https:"?"":"Without a\
ccess control, the cluster can only be changed from the machine of a node.");import{h as Kn,useLayoutEffect as di,useRef as ui,useState as pi}from"../lib/preact.js";function mt({label:e,count:n,height:t,header:r,role:o="table",render:s}){
let a=ui(null),[i,l]=pi({top:0,height:600});di(()=>{let p=()=>a.current&&l({top:a.current.scrollTop,height:a.current.clientHeight}),g=new ResizeObserver(p);return g.
observe(a.current),()=>g.disconnect()},[]);let c=Math.max(0,Math.floor(i.top/t)-10),d=Math.min(n,Math.ceil((i.top+i.height)/t)+10),u=[];for(let p=c;p<d;p++)u.push(
s(p));return Kn("div",{class:"grid",ref:a,role:o,"aria-label":e,"aria-rowcount":o==="table"?n:void 0,tabIndex:0,onScroll:p=>l({top:p.currentTarget.scrollTop,height:p.
currentTarget.clientHeight})},r,Kn("div",{role:"presentation",style:{height:`${c*t}px`}}),u,Kn("div",{role:"presentation",style:{height:`${Math.max(0,n-d)*t}px`}}))}var fi=[["predicate","Tablet"],["group","Group"],["bytes","Size"],["load","Requests a second"]];function Ns({state:e,act:n}){let[t,r]=Ps(""),[o,s]=Ps("bytes"),a=e.
groups.filter(c=>c.id>0),i=mi(()=>e.tablets.filter(d=>d.predicate.toLowerCase().includes(t.toLowerCase())&&!Et(d.predicate)).sort((d,u)=>o==="predicate"?d.predicate.
localeCompare(u.predicate):Number(u[o]??0)-Number(d[o]??0)),[e.tablets,t,o]),l=G("div",{role:"row",class:"header tablet"},fi.map(([c,d])=>G("div",{role:"columnh\
eader",class:c==="bytes"||c==="load"?"number":"","aria-sort":o===c?c==="predicate"?"ascending":"descending":void 0},G("button",{onClick:()=>s(c)},d,o===c&&" \u2193"))));
return G("section",{class:"panel tablets","aria-label":"Tablets"},G("div",{class:"head wrap"},G("h2",null,"Tablets"),G("input",{type:"search","aria-label":"Find\
 a tablet",placeholder:"Find a tablet",value:t,onInput:c=>r(c.currentTarget.value)}),G("span",{class:"dim"},i.length,", without ",e.tablets.filter(c=>Et(c.predicate)).
length," of the system")),G(mt,{label:"Tablets",count:i.length,height:33,header:l,render:c=>G(gi,{key:i[c].predicate,tablet:i[c],groups:a.map(d=>d.id),act:n})}))}
function gi({tablet:e,groups:n,act:t}){return G("div",{role:"row",class:"tablet"},G("div",{role:"cell"},G("code",null,e.predicate),e.predicate.includes("@")&&G(
"button",{"aria-label":`Join ${e.predicate} and the other parts`,disabled:q.value!=="",onClick:()=>t(()=>hs(e))},"Join parts")),G("div",{role:"cell"},n.length>1&&
!e.moving_to?G("select",{"aria-label":`Group of ${e.predicate}`,disabled:q.value!==""||e.pinned_to===e.group,value:e.group,onChange:r=>t(()=>vs(e,Number(r.currentTarget.
value)))},n.map(r=>G("option",null,r))):e.moving_to&&e.moving_to!==e.group?`${e.group} \u2192 ${e.moving_to}`:e.group,(n.length>1||e.pinned_to>0)&&G("button",{"\
aria-label":`${e.pinned_to?"Unpin":"Pin"} ${e.predicate}`,title:e.pinned_to?`Pinned to group ${e.pinned_to}`:"Keep it in this group",disabled:q.value!=="",onClick:()=>t(
()=>ys(e,!e.pinned_to))},e.pinned_to?"Unpin":"Pin")),G("div",{role:"cell",class:"number"},e.bytes===null?"":K(e.bytes)),G("div",{role:"cell",class:"number"},e.load?.
toFixed(1)))}var en=(e="",n="")=>$(`/v1/measurements?${new URLSearchParams({kind:e,node:n})}`),tn=(e,n)=>e?.nodes.find(t=>t.kind===n.kind&&t.id===n.id);function Cs(){let e=ee(fs),n=ee(en,5),{value:t,act:r}=e;return v(oe,{title:"Cluster",live:e},q.value&&v("p",{class:"panel notice dim"},q.value),t&&v(vi,{state:t,
measured:n.value,act:r}),v(Yt,{live:n,note:"Up to the last hour of the whole cluster. Lag, processor and memory are those of the node with the highest value."}),
t&&t.queries.length>0&&v(xi,{queries:t.queries,act:r}),t&&t.sites.topology.sites?.length?v(ki,{sites:t.sites}):null,t&&v(Ns,{state:t,act:r}))}function vi({state:e,
measured:n,act:t}){let{nodes:r,groups:o,moves:s,operations:a,plan:i}=e,l=r.filter(p=>p.unresponsive).length,c=a.filter(p=>p.kind==="drain"&&p.state==="running"),
d=a.filter(p=>p.kind==="join"),u=o.length>2?[...i.notes,...i.waiting]:[];return v("section",{class:"panel","aria-label":"Groups"},v("div",{class:"head wrap"},v(
"h2",null,l===0?"All nodes respond":v("span",{class:"bad"},l," of ",r.length," nodes do not respond")),v("span",{class:"fill"}),v(wi,null),r.length>2&&i.moves.length>
0&&v("span",{class:"row"},v("span",{class:"dim",title:i.moves.map(p=>`${p.predicate}: ${p.reason}`).join(`
`)},"Planned moves:"," ",i.moves.map(p=>`${p.predicate} \u2192 group ${p.to}`).slice(0,2).join(", "),i.moves.length>2&&" \u2026"),v("button",{class:"framed",disabled:i.
blocked.length>0||q.value!=="",title:i.blocked.join(`
`),onClick:()=>t(()=>$s())},"Rebalance"))),v("ul",{class:"groups"},o.map(p=>v(yi,{key:p.id,group:p,nodes:r.filter(g=>g.group===p.id),isOnly:o.length<=2,measured:n,
act:t})),s.map(p=>v("li",{class:"row",key:p.id},v("code",null,p.predicate)," ",p.from===p.to?`is joined with its next part in group ${p.to}`:`moves from group ${p.
from} to ${p.to}`,p.step&&`: ${p.step}, ${K(p.bytes)}`,v("button",{disabled:q.value!=="",onClick:()=>t(()=>xs(p.id))},"Cancel"))),c.map(p=>v("li",{class:"row",key:p.
id},"Node ",p.node," is being drained. ",p.reason)),d.map(p=>v("li",{class:"row",key:p.id},v("code",null,p.predicate)," is being joined: ",p.reason)),u.map(p=>v(
"li",{class:"row small dim",key:p},"Rebalancing: ",p))))}function yi({group:e,nodes:n,isOnly:t,measured:r,act:o}){return v("li",{class:"group"},v("b",null,e.id===
0?"Zeros":`Group ${e.id}`),v("ul",null,n.map(s=>v(hi,{key:s.address,node:s,measured:r,canDrain:s.kind==="alpha"&&!(t&&n.length===1),canLead:n.length>1&&s.kind===
"alpha",act:o}))),e.id>0&&v("span",{class:"dim"},e.tablets," tablets, ",K(e.bytes)))}function hi({node:e,canDrain:n,canLead:t,measured:r,act:o}){let s=`#node?ki\
nd=${e.kind}&id=${e.id}`,a=tn(r,e);return v("li",{class:"row wrap"},v("i",{class:`dot ${e.unresponsive?"off":""}`}),v("a",{class:"button",href:s},e.kind," ",e.id),
v("span",{class:"dim"},Zt(e)),e.unresponsive&&v("span",{class:"bad"},"does not respond",a&&`; last report ${re(a.reported_at,r.time)}`),v("span",{class:"small d\
im"},e.address),t&&!e.leader&&!e.learner&&!e.unresponsive&&v("button",{disabled:q.value!=="",onClick:()=>o(()=>bs(e.group,e.id))},"Let lead"),e.unresponsive&&v(
"a",{class:"button",href:s},"Replace\u2026"),n&&(!e.unresponsive||e.draining)&&v("button",{disabled:q.value!=="",onClick:()=>o(()=>gs(e.id,!e.draining))},e.draining?
"End draining":"Drain"))}function wi(){let[e,n]=bi("");return e===""?v("button",{class:"framed",onClick:()=>{Xt().then(t=>n(`${t.command}
# ${t.note}`),t=>n(t.message))}},"Add a node\u2026"):v("code",{class:"command"},e)}function xi({queries:e,act:n}){return v("section",{class:"panel","aria-label":"\
Running queries"},v("div",{class:"head"},v("h2",null,"Running queries")),v("ul",{class:"groups"},e.map(t=>v("li",{class:"row",key:t.id},v("code",{class:"cut",title:t.
text},t.text.replace(/\s+/g," ")),v("span",{class:"fill"}),v("span",{class:"dim"},t.user," ",(t.age_ms/1e3).toFixed(1)," s, ",K(t.memory_bytes)),v("button",{class:"\
danger",onClick:()=>n(()=>ks(t.id))},"Cancel")))))}function ki({sites:e}){return v("section",{class:"panel","aria-label":"Sites"},v("div",{class:"head"},v("h2",
null,"Sites")),v("ul",{class:"groups"},e.topology.sites.filter(n=>!n.removed).map(n=>{let t=e.progress?.find(o=>o.site===n.name),r=t?.received?Math.max(0,Math.round(
(Date.now()-Date.parse(t.received))/1e3)):void 0;return v("li",{class:"row",key:n.id},v("i",{class:`dot ${t?.error?"off":""}`}),v("b",null,n.name),v("span",{class:"\
dim"},n.name===e.site?"this cluster":`${t?.merged.toLocaleString("en")??0} values and edges merged`,r!==void 0&&`, ${r} s behind`,n.leaving&&", leaving"),t?.error&&
v("span",{class:"bad"},t.error))})))}import{h as z,useEffect as Ai,useState as Xs}from"../lib/preact.js";import{h as N,useEffect as Es,useRef as Rs,useState as qe}from"../lib/preact.js";function ft(e,n,t="text/plain"){let r=document.createElement("a");r.href=URL.createObjectURL(n instanceof Blob?n:new Blob([n],{type:t})),r.download=e,r.click(),
setTimeout(()=>URL.revokeObjectURL(r.href),1e4)}var Os=2e8;function Ls(e,n,t,r){let o=new Worker("/ui/dist/importer.js",{type:"module"}),s={kind:"start",file:e,...n,isDryRun:t,headers:Jt()};return o.onmessage=
({data:a})=>r(a),o.postMessage(s),()=>o.terminate()}function Ms(){let[e,n]=qe(),[t,r]=qe(!1),[o,s]=qe(),a=Rs(null);return De(Lt)?e&&o?N(Si,{file:e,choices:o,again:()=>(s(
void 0),n(void 0))}):N("div",{class:`import ${t?"over":""}`,onDragOver:i=>(i.preventDefault(),r(!0)),onDragLeave:()=>r(!1),onDrop:i=>(i.preventDefault(),r(!1),n(
i.dataTransfer?.files[0]))},N("p",null,"Drop a file here: CSV, Excel, Parquet, JSON, RDF or GraphML, also compressed or in a ZIP archive."),N("button",{class:"f\
ramed",onClick:()=>a.current?.click()},"Choose a file"),N("input",{ref:a,type:"file",hidden:!0,"aria-label":"File",onChange:i=>n(i.currentTarget.files?.[0])}),e&&
e.size>Os&&N("p",null,"This file has ",K(e.size),". Load it with the command, which is faster: ",N("code",null,"dragg live -f ",e.name)),e&&e.size<=Os&&N($i,{file:e,
start:s})):N("p",{class:"import dim"},"You may read data, but not change it.")}function $i({file:e,start:n}){let[t,r]=qe(),[o,s]=qe(""),[a,i]=qe(),l=a?.file===e?
a.column:"";Es(()=>(r(void 0),Ls(e,{type:"",edgeColumn:l},!0,r)),[e,l]);let c=t?.plan,[d="",...u]=c?.file.split(`
`)??[],p=u.length===0&&d.startsWith(`${e.name}: `),g=l||/--edge-column (.+?) names each edge/.exec(c?.notes?.join(`
`)??"")?.[1];return N("div",{class:"chosen"},N("h2",null,e.name,", ",K(e.size)),t?.error&&N("p",{class:"bad"},t.error),!c&&!t?.error&&N("p",{role:"status"},"Che\
cking the file\u2026"),c&&N("p",null,c.records.toLocaleString("en")," records",p&&`, ${d.slice(e.name.length+2)}`,"."),c&&!p&&[d,...u].map(C=>N("p",null,C)),c?.
predicates&&N("p",{class:"dim"},"New predicates. Their types follow from all values; define them in Schema to choose others."),c?.predicates&&N("pre",{class:"mo\
no",tabIndex:0,"aria-label":"New predicates"},c.predicates.join(`
`)),c?.notes?.map(C=>N("p",{class:"warn"},C)),c?.notes?.some(C=>C.includes(" --"))&&N("p",{class:"dim"},"The flags are those of ",N("code",null,"dragg live -f ",
e.name),"."),g&&N("label",{class:"row"},N("input",{type:"checkbox",checked:l!=="",onChange:()=>i({file:e,column:l?"":g})}),"Name each edge by its ",g),u.length===
0&&c?.file.includes(": table ")&&N("label",{class:"row"},"Type of the new nodes ",N("input",{value:o,onInput:C=>s(C.currentTarget.value)})),c&&N("button",{class:"\
run",onClick:()=>n({type:u.length===0?o:"",edgeColumn:l})},"Import"))}function Si({file:e,choices:n,again:t}){let[r,o]=qe(),[s,a]=qe(!1),i=Rs(Date.now()).current,
l=s||r?.isDone===!0;Es(()=>l?void we():Ls(e,n,!1,o),[l]);let{facts:c=0,skipped:d=[],notes:u=[],error:p="",counts:g,plan:C}=r??{},f=(Date.now()-i)/1e3,E=g&&C?.records?
(g.loaded+g.skipped)/C.records:0,m=w=>w.toLocaleString("en");return N("div",{class:"import"},N("h2",null,e.name),N("progress",{"aria-label":`Import of ${e.name}`,
value:E}),N("p",{role:"status"},m(c)," ",l?`facts imported in ${f.toFixed(1)} s`:`facts, ${m(Math.round(c/f))} a second`,!l&&E>.05&&`, ${Rt(f*(1-E)/E)} left`,".",
s&&" Stopped; the server may have stored some more.",r?.isDone&&!p&&g&&` ${m(g.records)} records read = ${m(g.loaded)} loaded + ${m(g.skipped)} skipped.`),p&&N(
"p",{class:"bad"},p),u.map(w=>N("p",{class:"warn"},w)),d.length>0&&N("p",{class:"warn"},d.length," skipped. The first: ",d[0].reason," ",N("button",{onClick:()=>ft(
"skipped.txt",d.map(w=>`# ${w.reason}
${w.text}
`).join(""))},"Save them")),N("div",{class:"row"},!l&&N("button",{onClick:()=>a(!0)},"Stop"),l&&N("button",{class:"framed",onClick:t},"Import another file")))}import{h as T,useEffect as Ri,useState as At}from"../lib/preact.js";var Ti=e=>typeof e=="object"&&e!==null&&!Array.isArray(e),nn=e=>typeof e=="number"||typeof e=="bigint";function Ie(e){let n=Array.isArray(e)?e:[e];return n.every(
t=>Ti(t)&&!("coordinates"in t))?n:[]}function Yn(e){let n=new Map,t=(r,o)=>{for(let[s,a]of Object.entries(r)){let i=a===null?[]:Ie(a);if(i.length===0)continue;let l=[
...o,s];if(n.set(JSON.stringify(l),l),l.length<20)for(let c of i)t(c,l)}};return t(e,[]),[...n.values()].sort((r,o)=>r.length-o.length)}function js(e){let n=Yn(
e);return n.find(t=>_s(e,t).reduce((r,o)=>r+o.nodes.length,0)>1)??n[0]??[]}function _s(e,n){let t=[{parent:void 0,nodes:[e]}];for(let r of n)t=t.flatMap(({nodes:o})=>o.
map(s=>({parent:s,nodes:s[r]==null?[]:Ie(s[r])})));return t}function As(e,n,t,r){let o=_s(e,n),s=new Set;for(let d of o.flatMap(u=>u.nodes))for(let u of Object.
keys(d))(u!=="uid"||t)&&s.add(u);let a=[...s],i=n.length>1&&o.filter(d=>d.nodes.length>0).length>1,l=o.flatMap(({parent:d,nodes:u})=>u.map(p=>[...i?[r(d)]:[],...a.
map(g=>Fs(p[g],t))]));return{columns:(i?[n.at(-2),...a]:a).map((d,u)=>({name:d,isNumber:l.some(p=>p[u]!=null)&&l.every(p=>p[u]==null||nn(p[u]))})),rows:l}}function Fs(e,n){
if(e==null||nn(e)||typeof e=="boolean")return e;let r=Ie(e).map(o=>{let s=Object.keys(o).filter((l,c,d)=>l!=="uid"||n||d.length===1),[a,...i]=s.map(l=>Fs(o[l],n));
return i.length>0?`${W(a)} (${i.map(W).join("; ")})`:a});return r.length>0?r.length===1?r[0]:r.map(W).join(", "):Array.isArray(e)?e.map(W).join(", "):W(e)}function W(e){
return e==null?"":typeof e=="object"?JSON.stringify(e):String(e).replace(/^(\d{4}-\d\d-\d\d)T00:00:00Z$/,"$1")}function Ds(e,n,t){let r=(o,s)=>{if(o==null||s==null)
return o==null?s==null?0:1:-1;let a=nn(o)&&nn(s)?+(o>s)-+(o<s):String(o).localeCompare(String(s),void 0,{numeric:!0});return t?-a:a};return[...e].sort((o,s)=>r(
o[n],s[n]))}function Zn(e){let n=t=>{let r=typeof t=="string"&&/^(\s*[-=+@＝＋－＠]|[\t\r])/.test(t)?`'${t}`:W(t);return/[",;\t\r\n]/.test(r)?`"${r.replaceAll(
'"','""')}"`:r};return[e.columns.map(t=>t.name),...e.rows].map(t=>t.map(n).join(",")).join(`
`)}var Mt={nodes:new Map,edges:new Map},$e=e=>e.type||e.edge||"node";function rn(e,n,t){return n.startsWith("~")?{from:t,to:e,name:n.slice(1)}:{from:e,to:t,name:n}}
function Xn(e,n,t){let r=new Map(e.nodes),o=new Map(e.edges);for(let a of n){let i=r.get(a.uid),l=a.label!==a.uid?a.label:i?.label??a.label;r.set(a.uid,{...a,label:l,
type:a.type||(i?.type??""),edge:i?.edge||a.edge})}let s=new Map;for(let a of o.values())s.set(`${a.from} ${a.to}`,a);for(let a of t){let i=s.get(`${a.to} ${a.from}`);
i&&i.name!==a.name||a.from===a.to||(o.set(`${a.from} ${a.name} ${a.to}`,a),s.set(`${a.from} ${a.to}`,a))}return{nodes:r,edges:o}}function sn(e,n){let t=new Map,
r=[],o=(s,a)=>{let i=String(s.uid??"");if(i){let l=n(s),c=t.get(i),d=s["dgraph.type"]?.[0]??"";t.set(i,{uid:i,label:l===i&&c?c.label:l,type:d||(c?.type??""),edge:c?.
edge||a})}for(let[l,c]of Object.entries(s))for(let d of c===null?[]:Ie(c))o(d,l.replace(/^~/,"")),i&&d.uid&&r.push(rn(i,l,String(d.uid)))};for(let[s,a]of Object.
entries(e))for(let i of Ie(a))o(i,s);return Xn(Mt,[...t.values()],r)}function qs(e,n){return{nodes:new Map([...e.nodes].filter(([t])=>t!==n)),edges:new Map([...e.
edges].filter(([,t])=>t.from!==n&&t.to!==n))}}function Is(e,n,t){let r=new Map;for(let{from:i,to:l}of e.edges.values())for(let c of[i,l])r.set(c,(r.get(c)??0)+1);
let o=[...e.nodes.values()].sort((i,l)=>(r.get(l.uid)??0)-(r.get(i.uid)??0)).slice(0,n),s=new Map(o.map(i=>[i.uid,i])),a=[...e.edges].filter(([,i])=>s.has(i.from)&&
s.has(i.to)).slice(0,t);return{nodes:s,edges:new Map(a)}}function on(e){let n=new Map;for(let t of e.nodes.values())n.set($e(t),(n.get($e(t))??0)+1);return[...n].
sort((t,r)=>r[1]-t[1])}var er=25,jt=()=>`uid dgraph.type ${_e.value.slice(0,3).map((e,n)=>`label${n}: ${lt(e)}`).join(" ")}`;function Ze(e,n=""){let t=e.label0??e.label1??e.label2??ve(
e);return{uid:String(e.uid),label:String(Array.isArray(t)?t[0]:t),type:Gn(e),edge:n.replace(/^~/,"")}}function tr(e){return e.filter(n=>n.type==="uid").flatMap(
n=>n.reverse?[n.predicate,`~${n.predicate}`]:[n.predicate])}async function nr(e){let n=P.value.predicates.filter(l=>l.type!=="password"),t=n.filter(l=>l.type!==
"uid").map(l=>`${R(l.predicate)}${l.lang?"@*":""}`),r=tr(n),o=r.map((l,c)=>`e${c}: count(${R(l)})`),[s]=await Ot(`{ node(func: uid(${e})) { uid dgraph.type ${[...t,
...o].join(`
`)} } }`),a=s??{uid:e},i=l=>l!=="uid"&&l!=="dgraph.type"&&!/^e\d+$/.test(l);return{node:{...Ze(a),label:In(a).label},types:a["dgraph.type"]??[],values:Object.entries(
a).filter(([l])=>i(l)),edges:r.flatMap((l,c)=>Number(a[`e${c}`]??0)>0?[[l,Number(a[`e${c}`])]]:[])}}async function Ws(e,n,t=0){if(n.length===0)return{nodes:[],edges:[]};
let r=n.map((a,i)=>`e${i}: ${R(a)} (first: ${er}, offset: ${t}) { ${jt()} }`),[o]=await Ot(`{ node(func: uid(${e})) { ${r.join(`
`)} } }`),s=n.flatMap((a,i)=>[o?.[`e${i}`]??[]].flat().map(l=>({name:a,node:l})));return{nodes:s.map(({name:a,node:i})=>Ze(i,a)),edges:s.map(({name:a,node:i})=>rn(
e,a,String(i.uid)))}}async function an(e){return(await Ot(`{ nodes(func: uid(${e.join(", ")})) { ${jt()} } }`)).map(t=>Ze(t))}var Pi=200,Gs=12;function zs(e,n,t,r){
let o=tr(P.value.predicates).map(R).join(`
    `);return`{
  path as shortest(from: ${e}, to: ${n}, numpaths: ${t}, depth: ${r}) {
    ${o}
  }
  nodes(func: uid(path)) { ${Ae()} }
}`}async function Bs(e,n){let t=(await H(zs(e,n,1,Gs))).data._path_?.[0],r=Number(t?._weight_??Gs),o=zs(e,n,Pi,r);if(!t)return{nodes:[],edges:[],text:o};let s=((await H(
o)).data._path_??[]).flatMap(Ni),a=[...new Set(s.flatMap(i=>[i.from,i.to]))];return{nodes:await an(a),edges:s,text:o}}function Ni(e){let n=[];for(let t=e;t;){let r=Object.
entries(t).find(([,o])=>typeof o=="object"&&o!==null);if(!r)break;n.push(rn(String(t.uid),r[0],String(r[1].uid))),t=r[1]}return n}async function Us(){let e=P.value.
types.map(r=>r.name);if(e.length===0)return[];let{data:n}=await H(`{ ${e.map((r,o)=>`t${o}(func: type(${R(r)})) { count(uid) }`).join(`
`)} }`);return e.map((r,o)=>[r,Number(n[`t${o}`]?.[0]?.count??0)]).filter(([,r])=>r>0).sort((r,o)=>o[1]-r[1])}async function Qs(e){let n=tr(P.value.predicates).
slice(0,20),t=n.map((a,i)=>`c${i} as count(${R(a)})`).join(`
`),r=n.map((a,i)=>`c${i}`).join(" + "),o=n.length>0?"orderdesc: val(n), ":"";return(await Ot(`{
  ${n.length>0?`var(func: type(${R(e)})) { ${t} n as math(${r}) }`:""}
  nodes(func: ${n.length>0?"uid(n)":`type(${R(e)})`}, ${o}first: 12) { ${jt()} }
}`)).map(a=>({uid:String(a.uid),label:Ze(a).label,type:e}))}var Js=e=>({uid:"_:new",startTs:0,types:e?[e]:[],values:{},edges:{}}),gt=e=>e.replace(/@[\w-]*$/,""),Ci=200;async function _t(e){let n=P.value.predicates.filter(
a=>a.type!=="password"),t=n.map((a,i)=>a.type==="uid"?`e${i}: ${R(a.predicate)} (first: ${Ci}) { ${jt()} }`:R(a.predicate)+(a.lang?"@*":"")),{data:r,extensions:o}=await $(
"/query",{type:"application/dql",body:`{ node(func: uid(${e})) { dgraph.type ${t.join(`
`)} } }`}),s={uid:e,startTs:o.txn.start_ts,types:[],values:{},edges:{}};for(let[a,i]of Object.entries(r.node[0]??{})){let l=/^e(\d+)$/.exec(a);a==="dgraph.type"?
s.types=i:l?s.edges[n[Number(l[1])].predicate]=[i].flat().map(c=>({uid:String(c.uid),label:Ze(c).label,type:Ze(c).type})):s.values[a]=[i].flat().map(c=>typeof c==
"object"?JSON.stringify(c):String(c))}return s}function Vs(e){let n=new Set([...Object.keys(e.values).map(gt),...Object.keys(e.edges)]);for(let t of P.value.types)
if(e.types.includes(t.name))for(let{name:r}of t.fields)n.add(r);return[...n].flatMap(t=>B.value.get(t)??[]).sort((t,r)=>+(t.type==="uid")-+(r.type==="uid"))}function sr(e,n){
let t=n.uid.startsWith("_:")?n.uid:`<${n.uid}>`,r=[],o=[];for(let s of new Set([...Object.keys(e.values),...Object.keys(n.values)])){let[a,i]=[e.values[s]??[],(n.
values[s]??[]).filter(u=>u!=="")],l=gt(s),c=s.slice(l.length),d=B.value.get(l)?.list;if(d)for(let u of a)i.includes(u)||r.push(`${t} <${l}> ${JSON.stringify(u)}\
 .`);!d&&a.length>0&&i.length===0&&r.push(`${t} <${s}> * .`);for(let u of i)a.includes(u)||o.push(`${t} <${l}> ${JSON.stringify(u)}${c} .`)}for(let s of new Set(
[...Object.keys(e.edges),...Object.keys(n.edges)])){let[a,i]=[e.edges[s]??[],n.edges[s]??[]].map(l=>l.map(c=>c.uid));for(let l of a)i.includes(l)||r.push(`${t} \
<${s}> <${l}> .`);for(let l of i)a.includes(l)||o.push(`${t} <${s}> <${l}> .`)}for(let s of n.types)(!e.types.includes(s)||n.uid.startsWith("_:"))&&o.push(`${t}\
 <dgraph.type> ${JSON.stringify(s)} .`);for(let s of e.types)n.types.includes(s)||r.push(`${t} <dgraph.type> ${JSON.stringify(s)} .`);return{remove:r,set:o}}function Hs(e,n,t){
let r={...t,values:{},edges:{},types:rr(!0,String,e.types,n.types,t.types)};for(let o of Object.keys({...t.values,...n.values})){let s=B.value.get(gt(o))?.list===
!0;r.values[o]=rr(s,String,e.values[o],n.values[o],t.values[o])}for(let o of Object.keys({...t.edges,...n.edges})){let s=B.value.get(o)?.list===!0;r.edges[o]=rr(
s,a=>a.uid,e.edges[o],n.edges[o],t.edges[o])}return r}function rr(e,n,t=[],r=[],o=[]){let[s,a]=[new Set(t.map(n)),new Set(r.map(n))],i=r.filter(d=>!s.has(n(d)));
if(!e&&i.length>0)return i;let l=new Set(i.map(n));return[...o.filter(d=>!l.has(n(d))&&(a.has(n(d))||!s.has(n(d)))),...i]}async function Ks(e,n){let{remove:t,set:r}=sr(
e,n),o=e.startTs>0?`&startTs=${e.startTs}`:"",{data:s}=await $(`/mutate?commitNow=true${o}`,{type:"application/rdf",body:`{ delete {
${t.join(`
`)}
} set {
${r.join(`
`)}
} }`});return s.uids.new??n.uid}async function Ys(e){let n=[...Object.keys(e.values).map(gt),...Object.keys(e.edges),"dgraph.type"].map(t=>`<${e.uid}> <${t}> * \
.`);await $("/mutate?commitNow=true",{type:"application/rdf",body:`{ delete {
${[...new Set(n)].join(`
`)}
} }`})}import{h as Xe,useEffect as Oi,useId as Ei,useState as or}from"../lib/preact.js";function bt({label:e,choose:n}){let t=Ei(),[r,o]=or(""),[s,a]=or(),[i,l]=or(0);Oi(()=>{if(r.trim()===""){a(void 0);return}let u=new AbortController,p=setTimeout(
()=>{Vt(r,10,u.signal).then(g=>{u.signal.aborted||(a(g),l(0))},()=>{})},60);return()=>{clearTimeout(p),u.abort()}},[r]);let c=u=>{u&&(o(""),n(u))},d=u=>{let p=s?.
length??0;if(u.key==="ArrowDown"||u.key==="ArrowUp")l((i+(u.key==="ArrowDown"?1:-1)+p)%Math.max(1,p));else if(u.key==="Enter")c(s?.[i]);else if(u.key==="Escape")
o("");else return;u.preventDefault()};return Xe("div",{class:"search"},Xe("input",{type:"text",role:"combobox","aria-label":e,placeholder:`${e}\u2026`,"aria-exp\
anded":s!==void 0,"aria-controls":t,"aria-activedescendant":s?.length?`${t}-${i}`:void 0,value:r,onInput:u=>o(u.currentTarget.value),onKeyDown:d}),Xe("ul",{id:t,
role:"listbox","aria-label":"Nodes",hidden:s===void 0},s?.map((u,p)=>Xe("li",{id:`${t}-${p}`,role:"option","aria-selected":p===i,onClick:()=>c(u)},Xe("span",{class:"\
cut"},u.label)," ",Xe("span",{class:"dim"},u.type||u.uid))),s?.length===0&&Xe("li",{role:"option","aria-selected":"false",class:"dim"},"No name contains \u201C",
r,"\u201D")))}function Zs({initial:e,saved:n,deleted:t}){let[r,o]=At(e),[s,a]=At(e),[i,l]=At({}),[c,d]=At(""),[u,p]=At([]);Ri(()=>{o(e),a(e),l({})},[e]);let{remove:g,set:C}=sr(
r,s),f=new Set([...g,...C].map(h=>h.split(" ")[1])).size,E=[...new Set([...Vs(s),...P.value.predicates.filter(h=>u.includes(h.predicate))])],m=P.value.predicates.
filter(h=>!E.includes(h)&&h.type!=="password"),w=async()=>{d("");try{let h=await Ks(r,s);l({}),n(h)}catch(h){if(!(h instanceof J&&["aborted","conflict"].includes(
h.class))||s.uid==="_:new"){d(h.message);return}let Ue=await _t(s.uid),La=Object.keys({...r.values,...Ue.values}).filter($t=>String(r.values[$t])!==String(Ue.values[$t]));
l(Object.fromEntries(La.map($t=>[$t,Ue.values[$t]??[]]))),o(Ue),a(Hs(r,s,Ue)),d("Someone else has changed this node. Check the marked values, and save again.")}},
S=(h,X)=>a({...s,values:{...s.values,[h]:X}}),Me=(h,X)=>a({...s,edges:{...s.edges,[h]:X}}),Rn=()=>{Ys(r).then(t,h=>d(h.message))};return T("form",{class:"node-f\
orm",onSubmit:h=>(h.preventDefault(),void w())},T("div",{class:"scroll fields"},T("label",null,T("span",null,"type"),T("input",{value:s.types.join(" "),list:"ty\
pes",onChange:h=>a({...s,types:h.currentTarget.value.split(/\s+/).filter(Boolean)})})),T("datalist",{id:"types"},P.value.types.map(h=>T("option",null,h.name))),
E.map(h=>h.type==="uid"?T(_i,{key:h.predicate,name:h.predicate,nodes:s.edges[h.predicate]??[],isList:h.list===!0,change:X=>Me(h.predicate,X)}):Li(h,s).map(X=>T(
Mi,{key:X,field:X,predicate:h,values:s.values[X]??[],theirs:i[X],change:Ue=>S(X,Ue)}))),m.length>0&&T("select",{"aria-label":"Add a field",value:"",onChange:h=>p(
[...u,h.currentTarget.value])},T("option",{value:""},"Add a field\u2026"),m.map(h=>T("option",null,h.predicate)))),c&&T("p",{class:"notice bad",role:"alert"},c),
T("div",{class:"bar"},T("button",{class:"run",disabled:f===0},"Save",f>0&&` ${f} ${f===1?"change":"changes"}`),T("button",{type:"button",disabled:f===0,onClick:()=>a(
r)},"Undo"),T("span",{class:"fill"}),s.uid!=="_:new"&&T("button",{type:"button",class:"danger",onClick:()=>confirm(`Delete all values and edges of ${s.uid}?`)&&
Rn()},"Delete\u2026")))}function Li(e,n){let t=Object.keys(n.values).filter(r=>gt(r)===e.predicate);return t.length>0?t:[e.lang?`${e.predicate}@en`:e.predicate]}
function Mi({field:e,predicate:n,values:t,theirs:r,change:o}){let s=!De(Lt,n.predicate),a=s?`You may read ${n.predicate}, but not change it.`:void 0,i=(d,u)=>T(
ji,{label:u,type:n.type,isFixed:s,value:t[d]??"",change:p=>o(Object.assign([...t],{[d]:p}))}),l=T("span",null,e," ",T("i",{class:"small dim"},n.type)),c=r&&T("e\
m",{class:"warn"},"Now: ",r.join(", ")||"deleted");return n.list?T("div",{class:"edges",role:"group","aria-label":e,title:a},l,T("ul",null,[...t,""].map((d,u)=>T(
"li",{key:u},i(u,u<t.length?`${e} ${u+1}`:`Add to ${e}`)))),c):T("label",{title:a},l,i(0),c)}function ji({label:e,type:n,isFixed:t,value:r,change:o}){return n===
"bool"?T("select",{disabled:t,value:r,onChange:s=>o(s.currentTarget.value)},T("option",{value:""},"\u2013"),T("option",null,"true"),T("option",null,"false")):n===
"string"||n==="default"?T("textarea",{"aria-label":e,disabled:t,rows:Math.min(6,r.split(`
`).length),value:r,onInput:s=>o(s.currentTarget.value)}):T("input",{"aria-label":e,disabled:t,value:W(r),inputMode:["int","float","bigfloat"].includes(n)?"decim\
al":void 0,onInput:s=>o(s.currentTarget.value)})}function _i({name:e,nodes:n,isList:t,change:r}){let o=!De(Lt,e);return T("div",{class:"edges",role:"group","ari\
a-label":e},T("span",null,e),T("ul",null,n.map(s=>T("li",{key:s.uid},T("a",{href:`#data?node=${s.uid}`},s.label),T("button",{type:"button",disabled:o,"aria-labe\
l":`Remove ${s.label}`,onClick:()=>r(n.filter(a=>a!==s))},"\xD7"))),!o&&T("li",null,T(bt,{label:`Add to ${e}`,choose:s=>r(t?[...n.filter(a=>a.uid!==s.uid),s]:[s])}))))}function eo(){let e=se.value.parameters.get("node"),n=se.value.parameters.get("type"),[t,r]=Xs(),[o,s]=Xs("");Ai(()=>{e&&je.value?_t(e).then(r,i=>s(i.message)):
r(n===null?void 0:Js(n))},[e,n,je.value]);let a=i=>{s(`Saved ${i}.`),i===e?_t(i).then(r):D("data",{node:i})};return z("main",{class:"data"},z("section",{class:"\
panel","aria-label":"Edit"},z("div",{class:"head"},z("h1",{class:"cut"},t?e?ve({...t.values,uid:e}):"New node":"Edit a node"),z(bt,{label:"Find a node",choose:i=>(s(
""),D("data",{node:i.uid}))}),z("span",{class:"fill"}),e&&z("a",{href:`#explore?node=${e}`},"Explore"),z("select",{"aria-label":"New node",value:"",onChange:i=>D(
"data",{type:i.currentTarget.value==="-"?"":i.currentTarget.value})},z("option",{value:""},"New node\u2026"),P.value.types.map(i=>z("option",null,i.name)),z("op\
tion",{value:"-"},"without a type"))),o&&z("p",{class:"notice",role:"status"},o),t?z(Zs,{initial:t,saved:a,deleted:()=>(s(`Deleted ${e}.`),D("data"))}):z("div",
{class:"empty"},z("h2",null,"Change values and edges"),z("p",{class:"dim"},"Find a node by its name or uid, or add a new one. Nothing is saved until you say so."))),
z("section",{class:"panel","aria-label":"Import"},z("div",{class:"head"},z("h2",null,"Import")),z(Ms,null)))}import{h as M,useEffect as cr,useState as mo}from"../lib/preact.js";import{signal as Ft}from"../lib/preact.js";import{signal as Fi}from"../lib/preact.js";var ae=Fi(void 0);var vt=class{graph=Ft(Mt);selected=Ft([]);details=Ft(void 0);crumbs=Ft([]);notice=Ft("");connection="";walks=[];roots=[];offsets=new Map;constructor(n=Mt){this.
graph.value=n}async complete(){let n=[...this.graph.value.nodes.values()].filter(t=>!t.type||t.label===t.uid).map(t=>t.uid);n.length>0&&n.length<=5e3&&this.add(
await an(n),[])}add(n,t){this.graph.value=Xn(this.graph.value,n,t)}async show(n){this.graph.value.nodes.has(n)||(this.roots.push(n),this.add(await an([n]),[])),
await this.select(n)}async select(n){this.notice.value="";let t=this.selected.value.filter(s=>s!==n&&this.graph.value.nodes.has(s)).slice(-1);this.selected.value=
n?[...t,n]:[];let r=n&&this.graph.value.nodes.get(n);if(!r){this.details.value=void 0;return}this.crumbs.value=[...this.crumbs.value.filter(s=>s.uid!==n),r].slice(
-8);let o=await nr(n);this.selected.value.at(-1)===n&&(this.details.value=o),ae.value={kind:"selected",subject:r.label}}async expand(n,t){let r=this.details.value?.
node.uid===n?this.details.value:await nr(n),o=t?[t]:r.edges.map(([l])=>l),s=t?this.offsets.get(`${n} ${t}`)??0:0,{nodes:a,edges:i}=await Ws(n,o,s);for(let l of o)
this.walks.some(c=>c.uid===n&&c.edge===l)||this.walks.push({uid:n,edge:l}),this.offsets.set(`${n} ${l}`,s+er);this.add(a,i),this.connection="",ae.value={kind:"e\
xpanded",subject:this.graph.value.nodes.get(n)?.label??n}}shown=(n,t)=>this.offsets.get(`${n} ${t}`)??0;hide(n){this.graph.value=qs(this.graph.value,n),this.select()}async connect(){
let[n,t]=this.selected.value,{nodes:r,edges:o,text:s}=await Bs(n,t);this.add(r,o);let a=c=>this.graph.value.nodes.get(c)?.label??c;this.selected.value=[n,t],ae.
value={kind:"connected",subject:`${a(n)}, ${a(t)}`};let i=r.filter(c=>c.uid!==n&&c.uid!==t);this.connection=`# How are ${a(n)} and ${a(t)} connected?
${s}
`;let l=`${a(n)} and ${a(t)}`;this.notice.value=o.length===0?`No path connects ${l}.`:i.length===0?`${l} are neighbours: ${o.map(c=>c.name).join(", ")}.`:`${l} \
are connected through ${Di(i)}.`}clear(){[this.walks,this.roots]=[[],[]],this.offsets.clear(),this.connection="",[this.graph.value,this.crumbs.value]=[Mt,[]],this.
select()}queryText(){if(this.connection)return this.connection;let n=(r,o,s)=>{let a="  ".repeat(o),i=[`${a}${Ae()}`];for(let{edge:l}of this.walks.filter(c=>c.uid===
r)){let c=this.neighbours(r,l).find(d=>!s.includes(d)&&this.walks.some(u=>u.uid===d));i.push(`${a}${R(l)} {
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
name===o&&a===n?[i]:[]})}};function Di(e){let n=new Map;for(let t of e)n.set($e(t),[...n.get($e(t))??[],t.label]);return[...n].sort((t,r)=>t[1].length-r[1].length).
map(([t,r])=>`${t}: ${r.sort().slice(0,5).join(", ")}${r.length>5?` and ${r.length-5} more`:""}`).join("; ")}import{signal as qi}from"../lib/preact.js";var ie=qi(void 0);import{h as Se,useEffect as ln,useLayoutEffect as Gi,useMemo as oo,useRef as cn,useState as zi}from"../lib/preact.js";var no="dragg.colours";var et=new Map(JSON.parse(localStorage.getItem(no)??"[]"));function to(e){let n=Array.from({length:8},(t,r)=>e.filter(o=>o===r).length);return n.indexOf(Math.min(
...n))}function ro(e,n,t){let r=et.size;for(let s of e)n.has(s)&&!et.has(s)&&et.set(s,to([...et.values()]));et.size>r&&localStorage.setItem(no,JSON.stringify([...et].
slice(-1e3)));let o=new Map(e.filter(s=>n.has(s)).map(s=>[s,et.get(s)]));for(let s of e.filter(a=>!n.has(a))){let[a,i]=[[...o.values()],t.get(s)];o.set(s,i!==void 0&&
!a.includes(i)?i:to([...a,...t.values()]))}return o}function so(e,n){let t=new Map,r=s=>{let{left:a,top:i}=e.getBoundingClientRect();return{x:s.clientX-a,y:s.clientY-i}};e.addEventListener("pointerdown",s=>{e.setPointerCapture(
s.pointerId),t.set(s.pointerId,r(s)),n({kind:"move",...r(s)}),n(t.size===1?{kind:"down",...r(s)}:{kind:"release"})}),e.addEventListener("pointermove",s=>{let a=[
...t.values()];t.has(s.pointerId)&&t.set(s.pointerId,r(s));let[i,l]=t.values();if(!i||!l){n({kind:"move",...r(s)});return}let c=Math.hypot(i.x-l.x,i.y-l.y),d=Math.
hypot(a[0].x-a[1].x,a[0].y-a[1].y);n({kind:"wheel",x:(i.x+l.x)/2,y:(i.y+l.y)/2,factor:c/Math.max(d,1)})});let o=s=>{t.delete(s.pointerId)&&t.size===0&&n({kind:"\
up",...r(s)})};e.addEventListener("pointerup",o),e.addEventListener("pointercancel",o),e.addEventListener("wheel",s=>{s.preventDefault(),n({kind:"wheel",...r(s),
factor:Math.exp(-s.deltaY/(s.ctrlKey?100:400))})})}var Wi={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function yt({graph:e,selected:n,select:t,expand:r,hide:o,panel:s}){let a=cn(null),i=cn(
void 0),l=cn({select:t});l.current={select:t};let[c,d]=zi(new Set),u=oo(()=>on(e),[e]),p=cn(new Map);p.current=oo(()=>{let m=new Set([...e.nodes.values()].map(w=>w.
type));return ro(u.map(([w])=>w),m,p.current)},[e]),Gi(()=>{ie.value==="graph"&&(ie.value=void 0,a.current.querySelector(".twin").focus())},[ie.value]);let g=(m,w=[])=>i.
current?.postMessage(m,w);ln(()=>{let m=document.createElement("canvas");m.setAttribute("aria-hidden","true"),a.current.prepend(m);let w=new Worker("/ui/dist/wo\
rker.js",{type:"module"});i.current=w;let S=m.transferControlToOffscreen();g({kind:"canvas",canvas:S,font:new URL("/ui/lib/inter.woff2",location.href).href},[S]),
w.onmessage=({data:h})=>{h.kind==="picked"?l.current.select(h.id,h.again):h.kind==="pointing"?m.style.cursor=h.id?"pointer":"":a.current?.dispatchEvent(new CustomEvent(
"report",{detail:h}))},so(m,g);let Me=new ResizeObserver(()=>{if(!a.current)return;let{clientWidth:h,clientHeight:X}=a.current;h===0||X===0||(g({kind:"panels",...ao(
a.current,h)}),g({kind:"size",width:h,height:X,ratio:devicePixelRatio}))});Me.observe(a.current);let Rn=()=>g({kind:"report"});return a.current.addEventListener(
"askreport",Rn),()=>{Me.disconnect(),w.terminate(),m.remove()}},[]),ln(()=>{let m=Array.from({length:8},(w,S)=>ke(`n${S+1}`));g({kind:"colours",colours:{panel:ke(
"panel"),ink:ke("ink"),dim:ke("dim"),edge:ke("edge"),go:ke("go"),groups:m}})},[dt.value]),ln(()=>{let m=[...e.nodes.values()].filter(S=>!c.has($e(S))),w=new Set(
m.map(S=>S.uid));g({kind:"graph",nodes:m.map(S=>({id:S.uid,label:S.label,group:p.current.get($e(S))})),edges:[...e.edges.values()].filter(S=>w.has(S.from)&&w.has(
S.to))})},[e,c]),ln(()=>{g({kind:"select",ids:n}),g({kind:"panels",...ao(a.current,a.current.clientWidth)})},[n.join()]);let C=n.at(-1),f=m=>{if(m.target!==m.currentTarget||
m.ctrlKey||m.metaKey||m.altKey)return;let w=Wi[m.key],S=m.key.toLowerCase();if(w)g({kind:"walk",x:w[0],y:w[1]});else if((S==="enter"||S==="e")&&C)r(C);else if(S===
"h"&&C)o?.(C);else if(S==="escape")t(void 0,!1);else if(S==="+"||S==="-")g({kind:"zoom",factor:S==="+"?1.3:1/1.3});else if(S==="f")g({kind:"fit"});else return;m.
preventDefault()},E=m=>{let w=new Set(c);w.delete(m)||w.add(m),d(w)};return Se("div",{class:"graph",ref:a},Se("div",{class:"twin",role:"listbox",tabIndex:0,"ari\
a-label":`Graph of ${e.nodes.size} nodes and ${e.edges.size} edges. Arrows follow edges, ${o?"E expands, H hides":"E edits"}.`,"aria-activedescendant":C&&`node-${C}`,
onKeyDown:f},[...e.nodes.values()].filter((m,w)=>w<100||m.uid===C).map(m=>Se("span",{role:"option",id:`node-${m.uid}`,key:m.uid,"aria-selected":m.uid===C},m.label,
", ",$e(m)))),Se("div",{class:"legend"},u.slice(0,10).map(([m,w])=>Se("button",{"aria-pressed":!c.has(m),onClick:()=>E(m)},Se("i",{class:"dot",style:{background:`\
var(--n${p.current.get(m)+1})`}}),m," ",Se("span",null,w.toLocaleString("en"))))),Se("div",{class:"zoom"},Se("button",{"aria-label":"Zoom out",onClick:()=>g({kind:"\
zoom",factor:1/1.3})},"\u2212"),Se("button",{onClick:()=>g({kind:"fit"})},"Fit"),Se("button",{"aria-label":"Zoom in",onClick:()=>g({kind:"zoom",factor:1.3})},"+")),
s)}function ao(e,n){let{left:t,top:r}=e.getBoundingClientRect(),o=[...e.querySelectorAll(".legend, .zoom, .node")].map(s=>{let a=s.getBoundingClientRect();return{
left:a.left-t-8,right:a.right-t+8,top:a.top-r-8,bottom:a.bottom-r+8}});return{boxes:o,reserved:n<600?o:[...o,{left:n-286,right:n,top:0,bottom:290}]}}import{h as I}from"../lib/preact.js";function dn({exploration:e}){let n=e.selected.value.at(-1),t=n?e.graph.value.nodes.get(n):void 0;if(!t)return null;let r=e.details.value?.node.uid===n?e.details.
value:void 0,o=e.selected.value.length>1?e.graph.value.nodes.get(e.selected.value[0]):void 0,s=a=>{a.catch(i=>e.notice.value=i.message)};return I("aside",{class:"\
node","aria-label":"Selected node"},I("header",null,I("h2",{class:"cut",title:t.label},t.label),I("button",{"aria-label":"Close",onClick:()=>s(e.select())},"\xD7")),
I("p",{class:"dim"},r?.types.join(", ")||$e(t)," ",I("code",null,t.uid)),I("dl",null,r?.values.filter(([,a])=>W(a)!==t.label).map(([a,i])=>I("div",null,I("dt",null,
a),I("dd",{title:W(i)},Array.isArray(i)?i.map(W).join(", "):W(i))))),I("ul",null,r?.edges.map(([a,i])=>{let l=e.shown(t.uid,a);return I("li",null,I("button",{class:"\
mono",disabled:l>=i,onClick:()=>s(e.expand(t.uid,a))},a),I("span",null,l>0&&l<i?`${l} of ${i}`:i.toLocaleString("en")))})),o&&I("button",{class:"framed",onClick:()=>s(
e.connect())},"How is it connected to ",o.label,"?"),I("footer",null,I("button",{onClick:()=>s(e.expand(t.uid))},"Expand ",I("kbd",null,"E")),I("button",{onClick:()=>e.
hide(t.uid)},"Hide ",I("kbd",null,"H")),I("button",{onClick:()=>D("data",{node:t.uid})},"Edit")))}import{computed as lo,signal as ar}from"../lib/preact.js";var un="dragg.queries",io=JSON.parse(localStorage.getItem(un)??"[]"),U=ar(io.length>0?io:[{id:1,text:"",values:{}}]),Ge=ar(Number(sessionStorage.getItem(un))||U.
value[0].id),Y=lo(()=>U.value.find(e=>e.id===Ge.value)??U.value[0]),Te=ar({}),ue=lo(()=>Te.value[Y.value.id]??{text:""});U.subscribe(e=>localStorage.setItem(un,
JSON.stringify(e)));Ge.subscribe(e=>sessionStorage.setItem(un,String(e)));function pn(e){let{id:n}=Y.value;U.value=U.value.map(t=>t.id===n?{...t,...e}:t)}function pe(e,n={}){
let t=U.value.find(o=>o.text===e)??(e?U.value.find(o=>o.text.trim()===""):void 0);if(t){Ge.value=t.id,pn({text:e,values:n});return}let r=1+Math.max(...U.value.map(
o=>o.id));U.value=[...U.value,{id:r,text:e,values:n}],Ge.value=r}function co(e){Te.value[e]?.abort?.abort();let n=U.value.filter(r=>r.id!==e),t=U.value.findIndex(
r=>r.id===e);U.value=n.length>0?n:[{id:e+1,text:"",values:{}}],Ge.value===e&&(Ge.value=(U.value[t]??U.value.at(-1)).id)}var ir=e=>Oe(e.text);async function Le(e=!1){
let{id:n,text:t}=Y.value;if(t.trim()==="")return;let r=Bi(Y.value),o=new AbortController,s=Te.value[n];s?.abort?.abort();let a=i=>{Te.value[n]?.abort===o&&(Te.value=
{...Te.value,[n]:{...Te.value[n],abort:void 0,started:void 0,...i}})};s?.pending&&qn(s.pending,!1).catch(()=>{}),Te.value={...Te.value,[n]:{text:t,result:s?.result,
plan:s?.plan,started:Date.now(),abort:o}};try{if(Nt(t))a({pending:await Yr(t,o.signal)});else if(e)a({plan:(await H(t,{values:r,explain:e,signal:o.signal})).plan});else{
let i=await H(t,{values:r,signal:o.signal});a({result:i,plan:i.plan}),Wn({text:t,values:r,milliseconds:i.milliseconds})}}catch(i){if(o.signal.aborted){a({});return}
a({error:i}),Wn({text:t,values:r,error:i.message})}}async function lr(e){let{id:n}=Y.value,{pending:t,...r}=ue.value;if(!t)return;let o=s=>Te.value={...Te.value,
[n]:{...r,...s}};try{await qn(t,e);let s=Object.values(t.uids);o({message:e?s.length>0?`Saved. New nodes: ${s.slice(0,5).join(", ")}${s.length>5?" \u2026":""}`:
"Saved.":"Nothing was changed."}),e&&await we()}catch(s){o({error:s})}}var uo=()=>ue.value.abort?.abort();function Bi(e){return Object.fromEntries(Ut(e.text).flatMap(
({name:n})=>e.values[n]?[[n,e.values[n]]]:[]))}function po(e){let n=Object.keys(e.values).length>0?`&values=${encodeURIComponent(JSON.stringify(e.values))}`:"";
return`${location.origin}/#query?text=${encodeURIComponent(e.text)}${n}`}var V=new vt,ht=e=>{V.notice.value=e.message};function fo(e){ie.value="graph",V.show(e).catch(ht)}function go(){let e=V.graph.value,n=se.value.parameters.get("n\
ode")??"";cr(()=>{n.split(",").filter(s=>/^0x[0-9a-f]+$/.test(s)&&!V.graph.value.nodes.has(s)).reduce((s,a)=>s.then(()=>V.show(a)),Promise.resolve()).catch(ht)},
[n]);let t=V.crumbs.value;cr(()=>Kt("explore",t.length>0?{node:t.map(o=>o.uid).join(",")}:{}),[t]);let r=()=>{pe(V.queryText()),D("query")};return M("main",{class:"\
explore"},M("section",{class:"panel","aria-label":"Explore"},M("div",{class:"head"},M("h1",{class:"hidden"},"Explore"),M(bt,{label:"Find a node",choose:o=>fo(o.
uid)}),M("ol",{class:"crumbs","aria-label":"Path"},t.map(o=>M("li",null,M("button",{class:"cut",onClick:()=>{V.select(o.uid).catch(ht)}},o.label)))),M("span",{class:"\
fill"}),e.nodes.size>0&&M("button",{onClick:()=>V.clear()},"Clear"),e.nodes.size>0&&M("button",{class:"framed",onClick:r},"Show as query")),V.notice.value&&M("p",
{class:"notice",role:"status"},V.notice.value),e.nodes.size===0?M(Ui,null):M(yt,{graph:e,selected:V.selected.value,expand:o=>{V.expand(o).catch(ht)},select:(o,s)=>{
(s?V.expand(o):V.select(o)).catch(ht)},hide:o=>V.hide(o),panel:M(dn,{exploration:V})})))}function Ui(){let[e,n]=mo([]),[t,r]=mo(),o=a=>{Qs(a).then(i=>r({type:a,
nodes:i}),ht)};cr(()=>{Us().then(a=>{n(a),a[0]&&o(a[0][0])},()=>{})},[P.value]);let s=e.reduce((a,[,i])=>a+i,0);return M("div",{class:"empty"},M("h2",null,"Begi\
n with a node"),M("p",{class:"dim"},s>0?"Search for a name, or choose one of these. A click on a node shows its neighbours.":"The database has no nodes with a t\
ype. Search for a name or a uid."),P.value.predicates.length===0&&M("a",{class:"button",href:"#tour"},"Take the tour, with an example"),M("div",{class:"row wrap"},
e.map(([a,i])=>M("button",{class:"framed","aria-pressed":t?.type===a,onClick:()=>o(a)},a," ",M("span",{class:"dim"},i.toLocaleString("en"))))),t&&M("ul",{class:"\
choices","aria-label":t.type},t.nodes.map(a=>M("li",null,M("button",{onClick:()=>fo(a.uid)},a.label)))))}import{h as me}from"../lib/preact.js";var bo=e=>e.error?me("span",{class:"bad"},e.error):"no error";async function vo(e,n,t){if(n?.some(r=>r.name===t.name)&&!confirm(`Replace ${t.name}?`))throw new Error(
"Nothing was changed.");await te("PUT",e,t)}function yo(){let e=ee(async()=>(await $("/v1/backups")).backups),n=e.value?.map(t=>[t.name,me("code",null,t.to),t.every,
t.keep??"forever",t.encryption_key??"none",t.error==="the first backup is not complete"?"":re(t.time),bo(t),q.value?"":me(Ke,{name:t.name,effect:"Its backups ar\
e not deleted.",remove:()=>e.act(()=>te("DELETE",`backups/${encodeURIComponent(t.name)}`))})]);return me(oe,{title:"Backups",live:e},me(xe,{title:"Backup schedu\
les",columns:["Name","Destination","Every","Kept","Key","Backed up until","State","Action"],rows:n,empty:"The cluster makes no scheduled backups."},q.value?me("\
p",{class:"notice dim"},q.value):me(Re,{action:"Add schedule",act:e.act,fields:[["Name","hourly"],["Destination","/backups or s3://\u2026"],["Every","1h"],["Kee\
p?","720h"],["Key file?",""]],change:(t,r,o,s,a)=>vo("backups",e.value,{name:t,to:r,every:o,keep:s,encryption_key:a})})))}function ho(){let e=ee(async()=>(await $(
"/v1/feeds")).feeds),n=r=>r.match(/[^\s,]+/g)??[],t=e.value?.map(r=>[r.name+(r.namespace?` (namespace ${r.namespace})`:""),me("code",null,r.to),r.format??"trans\
actions",[...r.predicates??[],...r.types??[]].join(", ")||"everything",re(r.time),bo(r),q.value?"":me(Ke,{name:r.name,effect:"Its position is lost.",remove:()=>e.
act(()=>te("DELETE",`feeds/${encodeURIComponent(r.name)}?namespace=${r.namespace}`))})]);return me(oe,{title:"Feeds",live:e},me(xe,{title:"Feeds",columns:["Name",
"Destination","Format","Content","Sent until","State","Action"],rows:t,empty:"No feed sends the changes to another system."},q.value?me("p",{class:"notice dim"},
q.value):me(Re,{action:"Add feed",act:e.act,fields:[["Name","search"],["Destination","kafka://broker:9092/topic"],["Format",["transactions","debezium","dgraph"]],
["Predicates?","name, age"],["Types?","Film"]],change:(r,o,s,a,i)=>vo("feeds",e.value,{name:r,to:o,format:s,predicates:n(a),types:n(i)})})))}import{h as y,signal as Dt,useEffect as Lo,useMemo as Oo,useState as vr}from"../lib/preact.js";var Qi=/"""[^]*?"""|"(?:[^"\\\n]|\\.)*"?|#[^\n]*|\.\.\.|[$@]?[\p{L}_][\p{L}\p{N}_]*|[^\s,]/gu,mn=e=>e.replace(/[[\]!]/g,"");function wo(e,{types:n,roots:t}){let r=[],
o=t.query,s,a="";for(let[i]of e.matchAll(Qi)){let l=r.at(-1),c=l?.last&&n.get(mn(l.last.type));i.startsWith("#")||(i==="{"?(l?.inputs?r.push({inputs:c?.fields??
[]}):r.push({type:s?n.get(s):l?c:n.get(o??"")}),s=void 0):i==="("?r.push({inputs:l?.last&&"args"in l.last?l.last.args:[]}):i==="}"||i===")"?r.pop():a==="on"?s=i:
!l&&i in t?o=t[i]:l&&(l.last=(l.type?.fields??l.inputs)?.find(d=>d.name===i)??l.last),a=i)}return{frames:r,previous:a}}function xo(e,n,t){let r=e.slice(0,n),o=/[$@]?[\p{L}\p{N}_]*$/u.
exec(r)[0],s=n-o.length,{frames:a,previous:i}=wo(r.slice(0,s),t);if(/#[^\n]*$/.test(r)||/^"[^"]*$/.test(i))return;let l=o.toLowerCase(),c=Ji(a.at(-1),i,o,e,t).filter(
d=>d.label.toLowerCase().includes(l));return c.sort((d,u)=>Number(u.label.toLowerCase().startsWith(l))-Number(d.label.toLowerCase().startsWith(l))),{from:s,suggestions:c.
slice(0,50)}}function Ji(e,n,t,r,o){let s=i=>({label:i});if(t.startsWith("$"))return[...new Set(r.match(/\$\w+/g))].filter(i=>i!==t).map(s);if(t.startsWith("@"))
return["@include","@skip","@cascade"].map(s);if(n==="on")return[...o.types.values()].filter(i=>/OBJECT|INTERFACE/.test(i.kind)&&!i.kind.startsWith("INPUT")).map(
i=>s(i.name));if(!e)return[...Object.keys(o.roots).filter(i=>o.roots[i]),"fragment"].map(s);if(e.inputs&&n===":"){let i=mn(e.last?.type??"");return(i==="Boolean"?
["true","false"]:o.types.get(i)?.values??[]).map(s)}let a=i=>({label:i.name,detail:i.type,info:i.description});return e.inputs?e.inputs.map(i=>({...a(i),apply:`${i.
name}: `})):[...(e.type?.fields??[]).map(a),{label:"__typename",detail:"String!"}]}function ko(e,n,t){let r=n-/[\p{L}\p{N}_]*$/u.exec(e.slice(0,n))[0].length,o=/^[\p{L}\p{N}_]*/u.
exec(e.slice(r))[0],s=wo(e.slice(0,r),t).frames.at(-1),a=(s?.type?.fields??s?.inputs)?.find(i=>i.name===o);if(a)return{from:r,to:r+o.length,text:[`${a.name}: ${a.
type}`,a.description].filter(Boolean).join(`
`)}}import{effect as Vi,h as $o,useEffect as dr,useLayoutEffect as So,useRef as ur}from"../lib/preact.js";function fn(e){let n=ur(null),t=ur(void 0),r=ur(e);r.current=e;let{text:o,marks:s,counts:a}=e;return dr(()=>{let i=!0,l=()=>{};return import("./editor.js").
then(({createEditor:c})=>{if(!i||!n.current)return;let d=n.current.querySelector("textarea"),u=document.activeElement===d;t.current=c(n.current,{...r.current,text:o.
value,onChange:p=>r.current.onChange(p),onRun:()=>r.current.onRun(),suggest:(p,g)=>r.current.suggest(p,g),explain:(p,g)=>r.current.explain(p,g)}),t.current.setMarks(
r.current.marks),u&&t.current.select(d.selectionStart,d.selectionEnd),l=Vi(()=>t.current.setText(o.value)),r.current.onReady?.(t.current)}),()=>{i=!1,l()}},[]),
So(()=>{let i=l=>{l.key!=="Enter"||!(l.ctrlKey||l.metaKey)||l.defaultPrevented||document.querySelector("dialog[open]")||(l.preventDefault(),r.current.onRun())};
return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[]),So(()=>{ie.value==="editor"&&(ie.value=void 0,(t.current??n.current.querySelector(
"textarea")).focus())},[ie.value]),dr(()=>t.current?.setMarks(s),[s]),dr(()=>t.current?.setCounts(a),[a]),$o("div",{class:"editor",ref:n},$o("textarea",{"aria-l\
abel":e.label,value:o.value,onInput:i=>e.onChange(i.currentTarget.value)}))}import{h as Ne,useMemo as Po,useState as Hi}from"../lib/preact.js";function gn(e){return Array.isArray(e)?e.map(gn):typeof e!="object"||e===null?e:Object.fromEntries(Object.entries(e).flatMap(([n,t])=>n==="uid"?[]:[[n,gn(t)]]))}
function To(e,n){let t=[],r=(o,s,a,i,l)=>{let c={path:a,depth:i,key:s,foldable:!1,folded:!1};if(typeof o!="object"||o===null){t.push({...c,text:JSON.stringify(o)+
l,kind:typeof o=="string"?"string":"number"});return}let d=Array.isArray(o),u=d?o.map(f=>["",f]):Object.entries(o),[p,g]=d?"[]":"{}",C=n.has(a);if(u.length===0||
C){t.push({...c,text:`${p}${C?` ${u.length} `:""}${g}${l}`,kind:"mark",foldable:C,folded:C});return}t.push({...c,text:p,kind:"mark",foldable:!0}),u.forEach(([f,
E],m)=>r(E,f,`${a}/${d?m:f}`,i+1,m<u.length-1?",":"")),t.push({...c,path:`${a}/`,key:"",text:g+l,kind:"mark"})};return r(e,"","",0,""),t}function bn({data:e,withUids:n}){let[t,r]=Hi(new Set),o=Po(()=>n?e:gn(e),[e,n]),s=Po(()=>To(o,t),[o,t]),a=i=>{let l=new Set(t);l.delete(i)||l.add(i),r(l)};return Ne(
"div",{class:"view"},Ne("div",{class:"tools"},Ne("span",{class:"dim"},s.length.toLocaleString("en")," lines"),Ne("span",{class:"fill"}),Ne("button",{onClick:()=>navigator.
clipboard.writeText(JSON.stringify(o,null,2))},"Copy")),Ne(mt,{label:"JSON",role:"group",count:s.length,height:20,render:i=>{let l=s[i];return Ne("div",{class:"\
json",key:i,style:{paddingLeft:`${24+l.depth*16}px`}},l.foldable&&Ne("button",{"aria-expanded":!l.folded,"aria-label":`${l.folded?"Unfold":"Fold"} ${l.key||"val\
ue"}`,onClick:()=>a(l.path)},l.folded?"\u25B8":"\u25BE"),l.key&&Ne("span",{class:"key"},'"',l.key,'": '),Ne("span",{class:l.kind},l.text))}}))}import{signal as Ki}from"../lib/preact.js";var Pe=Ki(void 0),Yi=`{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    name kind description enumValues { name } possibleTypes { name }
    fields { name description type { ...T } args { name description type { ...T } } }
    inputFields { name description type { ...T } }
  }
} }
fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }`;async function mr(){if(await gr()===""){Pe.value=null;return}
let{data:e}=await fr(Yi),{__schema:n}=e;Pe.value={types:new Map(n.types.map(t=>[t.name,Zi(t)])),roots:{query:n.queryType.name,mutation:n.mutationType?.name,subscription:n.
subscriptionType?.name}}}function Zi(e){let n=t=>({name:t.name,description:t.description,type:pr(t.type)});return{name:e.name,kind:e.kind,description:e.description,
fields:[...e.fields??[],...e.inputFields??[]].map(t=>({...n(t),args:(t.args??[]).map(n)})),values:(e.enumValues??[]).map(t=>t.name),possible:(e.possibleTypes??[]).
map(t=>t.name)}}function pr(e){return e.kind==="NON_NULL"?`${pr(e.ofType)}!`:e.kind==="LIST"?`[${pr(e.ofType)}]`:e.name}async function fr(e,n={}){let t=performance.
now(),r=JSON.stringify({query:e,variables:n}),o=await $("/graphql",{body:r,type:"application/json",keepData:!0});return{data:o.data,errors:o.errors??[],milliseconds:performance.
now()-t}}async function gr(){let e=JSON.stringify({query:"{ getGQLSchema { schema } }"}),{data:n}=await $("/admin",{body:e,type:"application/json"});return n.getGQLSchema?.
schema??""}var No=async()=>(await $("/admin/schema/proposal")).data.schema;async function Co(e){if(e.trim()==="")throw new J("The schema is empty.");await $("/a\
dmin/schema",{body:e}),await mr()}var Mo="dragg.graphql",jo=JSON.parse(localStorage.getItem(Mo)??"{}"),tt=Dt(jo.text??""),vn=Dt(jo.variables??""),Xi=["Result","Types","Schema"],yn=Dt("Result"),br=Dt(
"Query"),nt=Dt({}),Eo=()=>localStorage.setItem(Mo,JSON.stringify({text:tt.value,variables:vn.value}));async function Ro(){yn.value="Result";try{nt.value={answer:await fr(
tt.value,JSON.parse(vn.value.trim()||"{}"))}}catch(e){nt.value={error:e,text:tt.value}}}function el(){let{error:e,text:n=""}=nt.value;if(!(e instanceof J)||e.line===
0||n!==tt.value)return[];let t=n.split(`
`).slice(0,e.line-1).join(`
`).length+Math.min(e.line-1,1)+e.column-1,r=/^[\p{L}\p{N}_]+/u.exec(n.slice(t))?.[0]??" ";return[{from:t,to:t+r.length,severity:"error",message:e.message}]}function _o(){
let[e,n]=vr("");Lo(()=>{mr().catch(a=>n(a.message))},[]);let t=Pe.value===null?"Schema":yn.value,r=Oo(()=>new Map,[]),o=Oo(el,[nt.value,tt.value]),s=a=>(i,l)=>Pe.
value?a(i,l,Pe.value):void 0;return y("main",{class:"query"},y("h1",{class:"hidden"},"GraphQL"),y("section",{class:"panel","aria-label":"Operation"},y(fn,{text:tt,
label:"GraphQL",marks:o,counts:r,onChange:a=>(tt.value=a,Eo()),onRun:()=>{Ro()},suggest:s(xo),explain:s(ko)}),y("div",{class:"parameters"},y("textarea",{class:"\
mono","aria-label":"Variables",placeholder:'Variables, such as {"name": "Aurora"}',rows:3,value:vn.value,spellcheck:!1,onInput:a=>(vn.value=a.currentTarget.value,
Eo())})),y("div",{class:"bar"},y("button",{class:"run",disabled:!Pe.value,onClick:()=>{Ro()}},"Run ",y("kbd",null,"Ctrl \u21B5")))),y("section",{class:"panel","\
aria-label":"Result"},y("div",{class:"head wrap"},y("div",{class:"views",role:"tablist","aria-label":"View"},Xi.map(a=>y("button",{role:"tab","aria-selected":t===
a,disabled:!Pe.value&&a!=="Schema",onClick:()=>yn.value=a},a))),y("span",{class:"fill"}),t==="Result"&&nt.value.answer&&y("p",{class:"summary",role:"status"},"i\
n ",y("b",null,nt.value.answer.milliseconds.toFixed(1)," ms"))),e&&y("p",{class:"notice error",role:"alert"},e),y("div",{class:"result"},t==="Result"&&y(tl,null),
t==="Types"&&Pe.value&&y(nl,{api:Pe.value}),t==="Schema"&&y(rl,null))))}function tl(){let{answer:e,error:n}=nt.value,t=n?[n.message]:(e?.errors??[]).map(r=>r.message);
return!e&&!n?y("div",{class:"empty"},y("h2",null,"Ask the GraphQL API"),y("p",{class:"dim"},"Write an operation. Ctrl Space suggests what can follow, and Types \
describes everything.")):y("div",{class:"view"},t.map(r=>y("p",{class:"notice error",role:"alert"},r)),e&&y(bn,{data:e.data,withUids:!0}))}function nl({api:e}){
let n=e.types.get(br.value)??e.types.get(e.roots.query),t=[...e.types.keys()].filter(o=>!o.startsWith("__")).sort(),r=o=>y("button",{class:"mono",onClick:()=>br.
value=mn(o)},o);return y("div",{class:"view"},y("div",{class:"tools"},y("label",{class:"row"},"Type",y("select",{value:n.name,onChange:o=>br.value=o.currentTarget.
value},t.map(o=>y("option",null,o)))),y("span",{class:"dim"},n.description)),y("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Type ${n.name}`},y("t\
able",{class:"list"},y("tbody",null,n.fields.map(o=>y("tr",null,y("td",null,y("code",null,o.name),o.args.map(s=>y("div",{class:"small"},s.name,": ",r(s.type)))),
y("td",null,r(o.type)),y("td",{class:"dim"},o.description))),[...n.values,...n.fields.length===0?n.possible:[]].map(o=>y("tr",null,y("td",null,e.types.has(o)?r(
o):y("code",null,o))))))))}function rl(){let[e,n]=vr(""),[t,r]=vr({message:""});Lo(()=>{gr().then(a=>n(i=>i||a),a=>r({message:a.message,failed:!0}))},[]);let o=()=>{
No().then(a=>(n(a),r({message:"This is a proposal. Nothing changes until you apply it."})),a=>r({message:a.message,failed:!0}))},s=()=>{yn.value="Schema",Co(e).
then(()=>r({message:"The API has this schema now."}),a=>r({message:a.message,failed:!0}))};return y("div",{class:"view form"},y("p",{class:"dim"},Pe.value===null&&
"The database has no GraphQL schema yet. ","The API is generated from these types. Existing data stays as it is."),y("textarea",{class:"mono fill","aria-label":"\
GraphQL schema",placeholder:"Write the types here, or get a proposal for the existing data.",value:e,spellcheck:!1,onInput:a=>n(a.currentTarget.value)}),y("div",
{class:"row"},y("button",{class:"run",disabled:e.trim()==="",onClick:s},"Apply"),e.trim()===""&&y("button",{class:"framed",onClick:o},"Propose from the data"),y(
"p",{class:t.failed?"bad":"dim",role:"status"},t.message)))}import{h as le,useState as al}from"../lib/preact.js";import{useEffect as sl,useRef as ol}from"../lib/preact.js";function hn(){let e=ol(null);return sl(()=>e.current?.focus(),[]),e}function Ao(){let e=hn(),[n,t]=al("");return le("main",null,le("form",{class:"panel login",onSubmit:o=>{o.preventDefault();let s=new FormData(o.currentTarget),a=i=>String(
s.get(i)??"");zr(a("user"),a("password"),Number(a("namespace"))).catch(i=>t(i.message))}},le("h1",null,"Log in"),le("label",null,"User ",le("input",{name:"user",
autocomplete:"username",required:!0,ref:e})),le("label",null,"Password ",le("input",{name:"password",type:"password",autocomplete:"current-password",required:!0})),
le("details",null,le("summary",null,"Namespace"),le("label",null,"Number ",le("input",{name:"namespace",inputMode:"numeric",value:"0"}))),n&&le("p",{class:"bad",
role:"alert"},n),le("button",{class:"run"},"Log in"),le("p",{class:"small dim"},"Your queries stay in this browser. The login ends with this tab.")))}import{h as _,useState as il}from"../lib/preact.js";function Fo(){let[e,n]=[se.value.parameters.get("kind")??"alpha",se.value.parameters.get("id")??""];return _(ll,{key:e+n,kind:e,id:n})}function ll({kind:e,id:n}){
let t=ee(Jn),r=ee(()=>en(e,n),5),o=c=>c?.find(d=>d.kind===e&&d.id===Number(n)),s=o(t.value?.removed),a=o(t.value?.nodes)??s,i=tn(r.value,{kind:e,id:Number(n)}),
l=`${e==="zero"?"Zero":"Alpha"} ${n}`;return _(oe,{title:l,live:t},_("section",{class:"panel","aria-label":"Node"},_("div",{class:"head wrap"},_("h2",null,l),_(
"span",{class:"dim"},a?[a.address,a.group>0&&`group ${a.group}`,Zt(a),s&&"removed"].filter(Boolean).join(", "):t.value&&"is no node of this cluster"),a?.unresponsive&&
_("b",{class:"bad"},"does not respond")),i?_("dl",{class:"facts"},cl(i,r.value.time).map(([c,d])=>_("div",null,_("dt",{class:"dim"},c),_("dd",null,d)))):r.value&&
_("p",{class:"notice dim"},"No report since the Zeros were started. Older versions send none.")),a&&(a.unresponsive||s||t.value.nodes.some(c=>c.group===a.group&&
c!==a))&&_(dl,{node:a,all:t.value,isRemoved:a===s,act:t.act}),_(Yt,{live:r,isZero:e==="zero",note:"Up to the last hour of this node."}))}var cl=(e,n)=>[["Last r\
eport",re(e.reported_at,n)],["Started",re(e.started_at,n)],["Version",e.version],["Memory",K(e.memory_bytes)+(e.memory_limit_bytes?` of ${K(e.memory_limit_bytes)}`:
"")],["Processors",`${e.processors_used.toFixed(2)} of ${e.processors} in use`],["Disk",e.disk_bytes?`${K(e.disk_free_bytes)} free of ${K(e.disk_bytes)}`:"unkno\
wn"],["Lag",`${e.kind==="alpha"?`${(e.lag_ms/1e3).toFixed(1)} s, `:""}${e.unapplied_entries} log entries to apply`]];function dl({node:e,all:n,isRemoved:t,act:r}){
let[o,s]=il(),a=u=>u.filter(p=>p.kind==="zero"),i=1+Math.max(...a([...n.nodes,...n.removed]).map(u=>u.id)),l=a(n.nodes).filter(u=>u.id!==e.id).map(u=>u.address),
c={command:`dragg zero --idx ${i} --peer ${l.join()} --my HOST:5080 --data DIR`,note:"Replace HOST with the name of the new machine, and DIR with an empty direc\
tory. Add the other flags of your Zeros, such as --bind and --certs."},d=async()=>s(e.kind==="zero"?c:await Xt({group:e.group,learner:e.learner&&!e.joining}));return _(
"section",{class:"panel","aria-label":"Replacement"},_("div",{class:"head"},_("h2",null,"Replace this node")),_("div",{class:"notice"},o?_("p",{role:"status"},"\
The node is removed. Start its successor:",`
`,_("code",{class:"command"},o.command),`
`,o.note):t?_("button",{class:"framed",onClick:()=>r(d)},"Show the command for its successor"):_("p",null,"If its directory is intact, just start it again, also\
 on another machine. Otherwise remove it, and you get the command for a new node. ",q.value),!o&&!t&&!q.value&&_(Ke,{name:`${e.kind} ${e.id}`,effect:"It can nev\
er join again with its directory.",remove:()=>r(()=>ws(e).then(d))})))}import{h as wt,useState as ul}from"../lib/preact.js";var yr={"Most time":e=>e.total_ms,"Most frequent":e=>e.count,Slowest:e=>e.total_ms/e.count,"Most read":e=>e.edges};function Do(){let e=ee(()=>$("/v1/queries/sha\
pes"),5),[n,t]=ul("Most time"),o=e.value?.shapes.toSorted((a,i)=>yr[n](i)-yr[n](a)).slice(0,50)?.map(a=>[wt("code",{class:"shape"},a.shape),(a.estimated?"\u2248":
"")+a.count.toLocaleString("en"),...[a.failures,a.total_ms,a.total_ms/a.count,a.max_ms,a.edges].map(i=>i.toLocaleString("en",{maximumFractionDigits:i<100?2:0})),
re(a.last_at)]),s=wt("div",{class:"views wrap",role:"tablist","aria-label":"Order"},Object.keys(yr).map(a=>wt("button",{role:"tab","aria-selected":n===a,onClick:()=>t(
a)},a)));return wt(oe,{title:"Queries",live:e},wt(xe,{title:"Queries by shape",columns:["Shape","Count","Failed","Total ms","Mean ms","Longest ms","Edges read",
"Last"],rows:o,empty:"No queries yet.",tools:s},wt("p",{class:"notice small dim"},"The first 50 of the Alpha that serves this page, since its start. \u2248 marks est\
imates from a sample.")))}import{h as Tn}from"../lib/preact.js";import{computed as El,h as Q,useMemo as kr,useState as Rl}from"../lib/preact.js";var wn=(e,n=0)=>e.flatMap(t=>[{step:t,depth:n},...wn(t.steps??[],n+1)]);function qo(e,n){let t=new Map,r=(s,a)=>{let i=a?.flatMap(p=>p[s.name]??[]),l=i&&(i.length>
0||s.filter)?i.length:s.cost?.rows,{line:c=0,column:d=0}=s,u=t.get(c);if(l===void 0||c===0)return o(s,i);!u||d<u.column?t.set(c,{column:d,count:l}):u?.column===
d&&(u.count+=l),o(s,i)},o=(s,a)=>{let i=a?.filter(l=>typeof l=="object"&&l!==null);for(let l of s.steps??[])r(l,i?.length?i:void 0)};for(let s of e)r(s,[n]);return new Map(
[...t].map(([s,{count:a}])=>[s,a]))}var Io=e=>wn(e).find(({step:n})=>n.cost?.rows===0)?.step;function Go(e,n){let t=new Map(n.predicates.map(o=>[o.predicate,o])),{tokens:r}=he(e);return r.flatMap((o,s)=>{let a=Pt(o.text);if(o.role!=="predicate"||a===""||
a.startsWith("dgraph."))return[];let i={from:o.from,to:o.to,severity:"warning"},l=t.get(a);if(!l){let u=pl(a,[...t.keys()]);return[{...i,message:`The schema has\
 no predicate ${a}.${u?` Did you mean ${u}?`:""}`}]}let d=o.place==="arguments"&&r[s-1]?.text==="("&&r[s-3]?.text===":"&&r[s-4]?.text==="func"?Bt(r[s-2].text.toLowerCase(),
l.tokenizer??[]):void 0;return d?[{...i,message:`${r[s-2].text} at the root needs an index on ${a}: ${d.slice(0,4).join(", ")}.`}]:[]})}function zo(e,n){let{tokens:t}=he(
e),o=t.filter((s,a)=>s.role==="predicate"&&t[a-2]?.role==="function"&&t[a+1]?.text===",").filter(s=>!s.text.includes("@")).map(s=>Pt(s.text));return n.predicates.
filter(s=>s.lang&&o.includes(s.predicate)).map(s=>s.predicate)}function pl(e,n){let t=n.map(r=>[ml(e.toLowerCase(),r.toLowerCase()),r]).sort((r,o)=>r[0]-o[0])[0];
return t&&t[0]<=2?t[1]:void 0}function ml(e,n){if(Math.abs(e.length-n.length)>2)return 3;let t=Array.from({length:n.length+1},(r,o)=>o);for(let r=1;r<=e.length;r++){
let o=[r];for(let s=1;s<=n.length;s++)o.push(Math.min(o[s-1]+1,t[s]+1,t[s-1]+ +(e[r-1]!==n[s-1])));t=o}return t[n.length]}import{h as fe,useState as Wo}from"../lib/preact.js";function Bo({current:e,open:n}){let[t,r]=Wo(!1),[o,s]=Wo(""),a=ye.value,i=a.filter(l=>(!t||l.saved)&&l.text.toLowerCase().includes(o.toLowerCase()));return a.length===
0?null:fe("section",{class:"history","aria-label":"History"},fe("div",{class:"row"},fe("button",{"aria-pressed":!t,onClick:()=>r(!1)},"History"),fe("button",{"a\
ria-pressed":t,onClick:()=>r(!0)},"Saved"),fe("span",{class:"fill"}),t&&i.length>0&&fe("button",{onClick:()=>fl(i)},"Export"),fe("input",{type:"search","aria-la\
bel":"Search the history",placeholder:"Search",value:o,onInput:l=>s(l.currentTarget.value)})),fe("ol",null,i.slice(0,100).map(l=>fe("li",{class:l.text===e?"on":
""},fe("button",{class:"cut",title:l.text,onClick:()=>n(l)},Oe(l.text)),fe("span",{class:l.error?"bad":"dim"},l.error?/line \d+/.exec(l.error)?.[0]??"failed":l.
milliseconds!==void 0&&`${l.milliseconds.toFixed(1)} ms`),l.saved&&fe("button",{"aria-label":`Remove ${Oe(l.text)} from the saved queries`,onClick:()=>{Ht(l.text,
l.values,!1)}},"\u2605"))),i.length===0&&fe("li",{class:"dim"},t?"Save keeps the query of the current tab here.":"Nothing found")))}function fl(e){let n=e.map(t=>t.
text.trimStart().startsWith("#")?t.text:`# ${Oe(t.text)}
${t.text}`).join(`

`);ft(e.length===1?`${Oe(e[0].text).replace(/\W+/g,"-")}.dql`:"queries.dql",n)}import{computed as Yo,h as x,signal as xl,useMemo as kl}from"../lib/preact.js";import{h as j}from"../lib/preact.js";function Uo({plan:e,goToLine:n}){let t=wn(e),r=Math.max(0,...t.map(({step:s})=>s.cost?.time_ns??0)),o=r>0;return j("div",{class:"plan",tabIndex:0,role:"region",
"aria-label":"Plan"},j("table",null,j("thead",null,j("tr",null,j("th",null,"Step"),j("th",null,"Operation"),o&&j("th",null,"Time"),o&&j("th",{class:"number"},"R\
ows"),o&&j("th",{class:"number"},"Lists read"),o&&j("th",{class:"number"},"Rounds"))),j("tbody",null,t.map(({step:s,depth:a})=>{let{cost:i}=s,l=i?.time_ns===r&&
o;return j("tr",{class:l?"slowest":""},j("td",{style:{paddingLeft:`${12+a*16}px`}},s.line?j("button",{class:"mono",onClick:()=>n(s.line)},s.name):j("code",null,
s.name)),j("td",null,s.operation,s.filter&&j("span",{class:"dim"}," filter ",s.filter),s.after?.length?j("span",{class:"dim"}," after ",s.after.join(", ")):null,
s.notes?.map(c=>j("div",{class:"dim"},c))),i&&j("td",{class:"time"},j("i",{style:{width:`${Math.max(2,60*i.time_ns/r)}px`}}),(i.time_ns/1e6).toFixed(2)," ms",l&&
j("b",null," slowest")),i&&j("td",{class:"number"},i.rows.toLocaleString("en")),i&&j("td",{class:"number"},i.lists.toLocaleString("en")),i&&j("td",{class:"numbe\
r"},i.rounds))}))))}import{h as Z,useEffect as Qo,useMemo as Jo,useState as gl}from"../lib/preact.js";var ze=1e3,xn=5e3,hr=2e4;function Vo({result:e}){let n=Jo(()=>sn(e.data,ve),[e]),[t,r]=gl(ze);return Qo(()=>r(ze),[e]),n.nodes.size===0?Z("div",{class:"empty"},
Z("h2",null,"No graph"),Z("p",{class:"dim"},"The result contains no nodes. The table and JSON show its values.")):n.nodes.size>ze&&t===ze?Z(bl,{graph:n,draw:r}):
Z(vl,{graph:n,limit:Math.min(t,xn)})}function bl({graph:e,draw:n}){let t=e.nodes.size<=xn&&e.edges.size<=hr;return Z("div",{class:"empty"},Z("h2",null,e.nodes.size.
toLocaleString("en")," nodes and ",e.edges.size.toLocaleString("en")," edges"),Z("p",{class:"dim"},on(e).slice(0,8).map(([r,o])=>`${o.toLocaleString("en")} ${r}`).
join(", ")),Z("div",{class:"row"},Z("button",{class:"framed",onClick:()=>n(ze+1)},"Draw the ",ze.toLocaleString("en")," with the most edges"),Z("button",{class:"\
framed",onClick:()=>n(xn)},t?"Draw all":`Draw ${xn.toLocaleString("en")}`)))}function vl({graph:e,limit:n}){let t=Jo(()=>{let s=e.nodes.size<=n&&e.edges.size<=hr;
return new vt(s?e:Is(e,n===ze+1?ze:n,hr))},[e,n]);Qo(()=>{t.complete().catch(()=>{})},[t]);let r=t.graph.value,o=e.nodes.size-r.nodes.size;return Z("div",{class:"\
view"},o>0&&Z("p",{class:"notice dim"},"A sample: ",o.toLocaleString("en")," nodes with fewer edges are not drawn."),t.notice.value&&Z("p",{class:"notice",role:"\
status"},t.notice.value),Z(yt,{graph:r,selected:t.selected.value,select:(s,a)=>{a?t.expand(s):t.select(s)},expand:s=>{t.expand(s)},hide:s=>t.hide(s),panel:Z(dn,
{exploration:t})}))}import{h as ne,useMemo as kn,useState as wr}from"../lib/preact.js";function Ho({data:e,withUids:n}){let t=kn(()=>Yn(e),[e]),[r,o]=wr(),[s,a]=wr({column:-1,descending:!1}),[i,l]=wr(""),c=(r&&t.find(f=>f.join()===r.join()))??js(e),
d=kn(()=>As(e,c,n,ve),[e,c.join(),n]),u=kn(()=>{let f=i?d.rows.filter(E=>E.some(m=>W(m).toLowerCase().includes(i.toLowerCase()))):d.rows;return{columns:d.columns,
rows:s.column<0?f:Ds(f,s.column,s.descending)}},[d,s,i]),p=kn(()=>({gridTemplateColumns:`${d.columns.map((f,E)=>yl(f.name,d.rows,E)).join(" ")} 1fr`}),[d]),g=f=>a(
s.column===f?{column:s.descending?-1:f,descending:!0}:{column:f,descending:!1}),C=ne("div",{role:"row",class:"header",style:p},u.columns.map((f,E)=>{let m=s.column===
E?s.descending?"descending":"ascending":void 0;return ne("div",{role:"columnheader",class:f.isNumber?"number":"","aria-sort":m},ne("button",{onClick:()=>g(E)},f.
name,m&&(s.descending?" \u2193":" \u2191")))}));return ne("div",{class:"view"},ne("div",{class:"tools"},t.length>1&&ne("select",{"aria-label":"List",value:c.join(
`
`),onChange:f=>o(f.currentTarget.value.split(`
`))},t.map(f=>ne("option",{value:f.join(`
`)},f.join(" \u203A ")))),ne("input",{type:"search","aria-label":"Filter rows",placeholder:"Filter",value:i,onInput:f=>l(f.currentTarget.value)}),ne("span",{class:"\
dim"},u.rows.length.toLocaleString("en")," rows"),ne("span",{class:"fill"}),ne("button",{onClick:()=>navigator.clipboard.writeText(Zn(u))},"Copy"),ne("button",{
onClick:()=>ft(`${c.join("-")}.csv`,`\uFEFF${Zn(u)}`,"text/csv")},"CSV")),ne(mt,{label:c.join(" \u203A "),count:u.rows.length,height:29,header:C,render:f=>ne("d\
iv",{role:"row",key:f,"aria-rowindex":f+1,style:p},u.rows[f].map((E,m)=>ne("div",{role:"cell",class:u.columns[m].isNumber?"number":"",title:W(E).length>40?W(E):
void 0},W(E))))}))}function yl(e,n,t){let r=n.slice(0,200).reduce((o,s)=>Math.max(o,W(s[t]).length),e.length+2);return`${Math.min(360,Math.max(64,24+r*7.2))}px`}import{h as xr,useEffect as hl,useState as wl}from"../lib/preact.js";function Ko({started:e,cancel:n}){let[t,r]=wl(Date.now());hl(()=>{let s=setInterval(()=>r(Date.
now()),200);return()=>clearInterval(s)},[]);let o=(t-e)/1e3;return o<.2?null:xr("div",{class:"notice",role:"status"},xr("p",{class:"dim"},"Running",o>=2?` for ${Math.
floor(o)} s`:"","\u2026"),n&&o>=2&&xr("button",{class:"framed",onClick:n},"Cancel"))}var $l=["Graph","Table","JSON","Plan"],$n=xl(void 0),Zo=Yo(()=>sn(ue.value.result?.data??{},ve)),qt=Yo(()=>$n.value??(Zo.value.edges.size>0||!ue.value.result?"G\
raph":"Table"));function Xo(){let e=ue.value,{result:n,error:t,started:r,pending:o,message:s,plan:a}=e,i=qt.value==="Plan"?a!==void 0:n!==void 0;return x("secti\
on",{class:"panel","aria-label":"Result"},x("div",{class:"head wrap"},x("div",{class:"views",role:"tablist","aria-label":"View"},$l.map(l=>x("button",{role:"tab",
"aria-selected":qt.value===l,onClick:()=>$n.value=l},l))),x("span",{class:"fill"}),n&&x(Sl,{result:n})),r&&x(Ko,{started:r,cancel:uo}),t&&x(Tl,{error:t,text:e.text}),
o&&x(Pl,{change:o}),s&&x("p",{class:"notice",role:"status"},s),x("div",{class:`result ${t?"stale":""}`},i?x(Nl,{run:e}):!r&&!t&&!o&&!s&&x(Ol,null)))}function Sl({
result:e}){let n=Zo.value;return x("p",{class:"summary",role:"status"},n.nodes.size>0&&x("span",null,x("b",null,n.nodes.size.toLocaleString("en"))," nodes, ",x(
"b",null,n.edges.size.toLocaleString("en"))," edges"," "),"in ",x("b",null,e.milliseconds.toFixed(1)," ms"))}function Tl({error:e,text:n}){let t=e instanceof J?
e.line:0,r=e instanceof J&&e.class==="exhausted",o=()=>{navigator.clipboard.writeText(`${e.message}

${n}

${navigator.userAgent}`)};return x("div",{class:"notice error",role:"alert"},x("p",null,e.message,r&&`
Request less: add (first: 100) to the edge with the most results.`),t>0&&x("button",{onClick:()=>Sn(t)},"Go to line ",t),x("button",{onClick:o},"Copy report"))}
function Pl({change:e}){let n=Object.keys(e.uids).length;return x("div",{class:"notice",role:"status"},x("p",null,"This changes ",x("b",null,e.edges.toLocaleString(
"en"))," ",e.edges===1?"value or edge":"values and edges",e.predicates.length>0&&` of ${e.predicates.join(", ")}`,n>0&&`, and adds ${n} ${n===1?"node":"nodes"}`,
". Nothing is saved yet."),x("button",{class:"run",onClick:()=>{lr(!0)}},"Change data"),x("button",{onClick:()=>{lr(!1)}},"Discard"))}function Nl({run:e}){let n=kl(
()=>he(e.text).tokens.some(o=>o.text==="uid"&&o.place==="body"&&o.role==="keyword"),[e.text]);if(qt.value==="Plan")return x(Uo,{plan:e.plan,goToLine:Sn});let{data:t,
plan:r}=e.result;return qt.value==="JSON"?x(bn,{data:t,withUids:n}):Object.values(t).every(o=>o.length===0)?x(Cl,{result:e.result,text:e.text}):qt.value==="Grap\
h"?x(Vo,{result:e.result,key:r}):x(Ho,{data:t,withUids:n})}function Cl({result:e,text:n}){let t=Io(e.plan),{unknownPredicates:r}=e;return x("div",{class:"empty"},
x("h2",null,"Nothing found"),r.length>0&&x("p",null,"No predicate has the name ",r.join(", "),"."),zo(n,P.value).map(o=>x("p",null,x("code",null,o)," searches o\
nly values without a language. Write ",x("code",null,o,"@en")," for English, or ",x("code",null,o,"@.")," ","for any language.")),t&&x("p",{class:"dim"},x("code",
null,t.name)," is the first step without a result: ",t.operation,t.filter&&`, filter ${t.filter}`,"."),t?.line&&x("button",{class:"framed",onClick:()=>Sn(t.line)},
"Go to line ",t.line))}function Ol(){let e=es(P.value);if(!je.value)return null;let n=t=>{pe(t),Le()};return x("div",{class:"empty"},x("h2",null,e.length>0?"Ask\
 the database":"The database is empty"),x("p",{class:"dim"},e.length>0?"Write a query, or begin with one of these.":"Import a file in Data, write a mutation, or\
 take the tour with an example."),e.map(({title:t,text:r})=>x("button",{class:"framed",onClick:()=>n(r)},t)),(e.length===0||B.value.has("director.film"))&&x("a",
{class:"button",href:"#tour"},"Take the tour, five minutes"))}var Ll=El(()=>Y.value.text),ea;function Sn(e){let n=Y.value.text.split(`
`),t=n.slice(0,e-1).reduce((o,s)=>o+s.length+1,0),r=/^\s*/.exec(n[e-1]??"")[0].length;ea?.select(t+r,t+(n[e-1]?.length??0))}function ta(){let e=Y.value,{error:n,
text:t,result:r}=ue.value,o=Nt(e.text),s=t===e.text,a=kr(()=>{let c=je.value&&!o?Go(e.text,P.value):[];return n instanceof J&&s?[...c,...Al(n,t)]:c},[n,e.text,P.
value]),i=kr(()=>s&&r&&!n?qo(r.plan,r.data):new Map,[r,s,n]);return Q("section",{class:"panel","aria-label":"Query"},Q(fn,{text:Ll,label:"DQL",marks:a,counts:i,
onChange:c=>pn({text:c}),onRun:()=>{Le()},suggest:(c,d)=>Ar(c,d,P.value),explain:(c,d)=>qr(c,d,P.value),onReady:c=>ea=c}),Q(Ml,null),Q("div",{class:"bar"},Q("bu\
tton",{class:"run",onClick:()=>{Le()}},o?"Preview":"Run"," ",Q("kbd",null,"Ctrl \u21B5")),!o&&Q("button",{onClick:()=>{$n.value="Plan",Le(!0)}},"Explain"),Q("sp\
an",{class:"fill"}),Q(jl,null),Q(_l,null)),Q(Bo,{current:e.text,open:c=>pe(c.text,c.values)}))}function Ml(){let{text:e,values:n}=Y.value,t=kr(()=>Ut(e),[e]);return Q(
"div",{class:"parameters"},t.map(({name:r,type:o,initial:s,required:a})=>Q("label",{key:r},Q("code",null,r),Q("input",{value:n[r]??"",placeholder:s,required:a,spellcheck:!1,
inputMode:o==="int"||o==="float"?"decimal":void 0,onInput:i=>pn({values:{...Y.value.values,[r]:i.currentTarget.value}}),onKeyDown:i=>i.key==="Enter"&&!i.ctrlKey&&
!i.metaKey&&void Le()}),Q("span",{class:"small dim"},o))))}function jl(){let{text:e,values:n}=Y.value,t=ye.value.some(r=>r.text===e&&r.saved);return Q("button",
{disabled:e.trim()==="","aria-pressed":t,onClick:()=>{Ht(e,n,!t)}},t?"Saved \u2605":"Save")}function _l(){let[e,n]=Rl(""),t=po(Y.value);return Q("button",{onClick:()=>{
navigator.clipboard.writeText(t).then(()=>n(t))}},e===t?"Copied":"Copy link")}function Al(e,n){if(e.line===0)return[];let r=n.split(`
`).slice(0,e.line-1).reduce((a,i)=>a+i.length+1,0),o=Math.max(0,Math.min(r+Math.max(0,e.column-1),n.length-1)),s=he(n).tokens.find(a=>a.from<=o&&o<a.to);return[
{from:s?.from??o,to:s?.to??o+1,severity:"error",message:e.message}]}function na(){return Tn("main",{class:"query"},Tn("h1",{class:"hidden"},"Query"),Tn(ta,null),Tn(Xo,null))}import{h as k,signal as Ul,useEffect as ma,useMemo as Ql,useState as Nn}from"../lib/preact.js";var ra=["string","int","float","bigfloat","bool","datetime","geo","password","float32vector","default","uid"];function sa(e){let n=["exact","hash","term","fullt\
ext","search","trigram","ngram","sha256"];return{string:n,default:n,datetime:["year","month","day","hour"]}[e]??(["int","float","bigfloat","bool","geo"].includes(
e)?[e]:[])}var Pn=e=>/^[\w.-]+$/.test(e)?e:`<${e}>`;function $r(e){let n=[e.tokenizer?.length?`@index(${e.tokenizer.join(", ")})`:"",e.reverse&&"@reverse",e.count&&
"@count",e.lang&&"@lang",e.unique?"@unique":e.upsert&&"@upsert",e.no_conflict&&"@noconflict",e.owns&&"@owns",e.crdt&&`@crdt(${e.crdt})`].filter(Boolean);return`${Pn(
e.predicate)}: ${e.list?`[${e.type}]`:e.type} ${n.map(t=>`${t} `).join("")}.`}function oa(e){let n=(e.unique??[]).map(t=>`@unique(${t.map(Pn).join(", ")}) `).join(
"");return`type ${Pn(e.name)} ${n}{
${e.fields.map(t=>`  ${Pn(t.name)}
`).join("")}}`}import{h as O,useEffect as da,useRef as Dl,useState as It}from"../lib/preact.js";import{signal as Fl}from"../lib/preact.js";async function aa(e,n){return(await $("/alter?dryRun=true",{type:"application/dql",body:e,signal:n})).data}async function ia(e){await $("/alter?runInBackground=\
true",{type:"application/dql",body:e}),await we(),Tr()}async function la(e,n){await $("/alter",{type:"application/json",body:JSON.stringify(e==="dropAttr"?{dropAttr:n}:
{dropOp:"TYPE",dropValue:n})}),await we()}var Sr=Fl(new Map);async function Tr(){for(;;){let[e]=await $("/health").catch(()=>[]),n=new Map((e?.indexing??[]).map(
t=>[t,0]));for(let t of e?.builds??[])n.set(t.predicate,t.done);if(Sr.value=n,n.size===0)return;await new Promise(t=>setTimeout(t,500))}}async function ca(e){let n=new Map;
for(let t=0;t<e.length;t+=50){let r=e.slice(t,t+50),o=r.map((a,i)=>`p${i}(func: has(${R(a.predicate)}${a.lang?"@.":""})) { count(uid) }`),s=await H(`{ ${o.join(
`
`)} }`,{timeout:"2s"}).catch(()=>{});s&&r.forEach((a,i)=>n.set(a.predicate,Number(s.data[`p${i}`]?.[0]?.count??0)))}return n}function ua({edited:e,close:n}){let[t,r]=It("predicate"in e?e.predicate:void 0),o="text"in e?e.text:$r(e.predicate),[s,a]=It(o),[i,l]=It(),[c,d]=It(""),u="predi\
cate"in e&&e.isNew,p="title"in e?e.title:u?"New predicate":`Change ${e.predicate.predicate}`,g="predicate"in e&&!u?De(Hn,e.predicate.predicate):De(Hn);da(()=>{if(l(
void 0),d(""),!g||s===o||t?.predicate==="")return;let w=new AbortController,S=setTimeout(()=>{aa(s,w.signal).then(Me=>{l(Me),ae.value={kind:"previewed",subject:s}},
Me=>!w.signal.aborted&&d(Me.message))},150);return()=>{clearTimeout(S),w.abort()}},[s]);let C=w=>{let S={...t,...w};w.type&&Object.assign(S,{tokenizer:[],lang:S.
lang&&S.type==="string",reverse:S.reverse&&S.type==="uid",owns:S.owns&&S.type==="uid",list:S.list&&S.type!=="bool"&&S.type!=="password"}),r(S),a($r(S))},f=()=>{
ia(s).then(()=>n(e),w=>d(w.message))},E=Dl(null);da(()=>{E.current?.scrollIntoView({block:"nearest"}),E.current?.contains(document.activeElement)||E.current?.focus()},
[]);let m=i?.predicates.find(w=>w.refusal);return O("section",{class:"panel change",ref:E,tabIndex:-1,"aria-label":p},O("div",{class:"head"},O("h2",null,p),O("s\
pan",{class:"fill"}),!u&&g&&O(Gl,{edited:e,close:()=>n(e),fail:d}),O("button",{"aria-label":"Close",onClick:()=>n(e)},"\xD7")),O("div",{class:"form"},t&&O(Il,{predicate:t,
isNew:u,change:C}),O("textarea",{class:"mono","aria-label":"Schema text",rows:t?1:8,value:s,spellcheck:!1,onInput:w=>{a(w.currentTarget.value),r(void 0)}}),O("d\
iv",{class:"row wrap",role:"status"},c&&O("p",{class:"bad"},c),m&&O("p",{class:"bad"},m.refusal," ",m.node&&O("a",{href:`#explore?node=${m.node}`},"Show the nod\
e")),!g&&O("p",{class:"dim"},"You may read this definition, but not change it."),i&&!m&&O("p",{class:"dim"},ql(i))),O("div",{class:"row"},O("button",{class:"run",
disabled:!i||m!==void 0||!g,onClick:f},"Apply"),O("button",{onClick:()=>{navigator.clipboard.writeText(s)}},"Copy text"))))}function ql({predicates:e,types:n,seconds:t}){
let r=e.reduce((s,a)=>s+a.values,0);if(e.length===0&&n.length===0)return"This changes nothing.";let o=e.flatMap(s=>s.builds??[]);return r===0?"This takes effect\
 immediately.":`Reads ${r.toLocaleString("en")} values${o.length>0?` to build ${o.join(", ")}`:""}, in ${Rt(t)}. Queries and changes continue.`}function Il({predicate:e,
isNew:n,change:t}){let r=hn(),o=sa(e.type),s=e.tokenizer??[],a=c=>e.type==="datetime"?[]:s.filter(d=>d!==c),i=c=>t({tokenizer:s.includes(c)?a(c):[...a(c),c]}),l=(c,d)=>O(
"label",{class:"row"},O("input",{type:"checkbox",checked:!!e[c],onChange:()=>t({[c]:!e[c]})}),d);return O("div",{class:"row wrap choices-row"},n&&O("label",{class:"\
row"},"Name ",O("input",{class:"mono",ref:r,value:e.predicate,onInput:c=>t({predicate:c.currentTarget.value})})),O("label",{class:"row"},"Type"," ",O("select",{
value:e.type,onChange:c=>t({type:c.currentTarget.value})},ra.map(c=>O("option",null,c)))),!["bool","password"].includes(e.type)&&l("list","list"),e.type==="stri\
ng"&&!e.list&&l("lang","languages"),e.type==="uid"?[l("reverse","reverse"),l("count","count")]:null,o.length>0&&O("fieldset",{class:"row wrap"},O("legend",null,
"Index"),o.map(c=>O("label",{class:"row"},O("input",{type:"checkbox",checked:s.includes(c),onChange:()=>i(c)}),c))),s.length>0&&l("unique","unique"))}function Gl({
edited:e,close:n,fail:t}){let[r,o]=It(),s="predicate"in e?e.predicate.predicate:/^type <?([^>\s{]+)/.exec(e.text)?.[1]??"",a="text"in e;if(s===""||"title"in e&&
e.title==="New type")return null;if(r===void 0)return O("button",{class:"danger",onClick:()=>o("")},"Drop\u2026");let i=()=>{la(a?"dropType":"dropAttr",s).then(
n,l=>t(l.message))};return O("span",{class:"row"},O("input",{"aria-label":`Type ${s} to delete it${a?"":" with all its data"}`,placeholder:`Type ${s}`,value:r,onInput:l=>o(
l.currentTarget.value)}),O("button",{class:"danger",disabled:r!==s,onClick:i},"Drop ",a?"the type":"it with all data"))}import{h as We,useEffect as zl,useState as Pr}from"../lib/preact.js";var Wl="no type";async function Bl(e){let n=e.flatMap(a=>a.fields.filter(i=>B.value.get(i.name)?.type==="uid").map(i=>[a.name,i.name])),t=n.map(([a,i],l)=>{let[
c,d]=[R(i),B.value.get(i).list?"(first: 5)":""];return`e${l}(func: type(${R(a)}), first: 50) @filter(has(${c})) { to: ${c} ${d} { uid dgraph.type } }`}),r=t.length>
0?(await H(`{ ${t.join(`
`)} }`,{timeout:"10s"})).data:{},o=new Map;for(let[a,[i,l]]of n.entries()){let c=(r[`e${a}`]??[]).flatMap(d=>Ie(d.to));for(let d of new Set(c.flatMap(u=>u["dgra\
ph.type"]??[Wl]))){let u=o.get(`${i} ${d}`);o.set(`${i} ${d}`,{from:i,to:d,name:u?`${u.name}, ${l}`:l})}}let s=[...e.map(a=>a.name),...[...o.values()].map(a=>a.
to)];return{nodes:new Map(s.map(a=>[a,{uid:a,label:a,type:a,edge:""}])),edges:o}}function pa({edit:e}){let{types:n}=P.value,[t,r]=Pr(),[o,s]=Pr(""),[a,i]=Pr();if(zl(
()=>{Bl(n).then(r,d=>s(d.message))},[n]),!t||n.length===0)return We("p",{class:"empty dim"},o||(t?"The schema has no types to draw.":"Loading\u2026"));let l=n.find(
d=>d.name===a),c=l&&We("aside",{class:"node","aria-label":"Selected type"},We("h2",{class:"cut"},l.name),We("dl",null,l.fields.map(({name:d})=>We("div",null,We(
"dt",null,d),We("dd",null,[...t.edges.values()].filter(u=>u.from===l.name&&u.name.split(", ").includes(d)).map(u=>`\u2192 ${u.to}`).join(" ")||B.value.get(d)?.type)))));
return We(yt,{graph:t,selected:a?[a]:[],select:i,expand:()=>l&&e(l),panel:c})}var ge=Ul(void 0),Jl={predicate:{predicate:"",type:"string"},isNew:!0},fa=e=>ge.value={title:`Type ${e.name}`,text:oa(e)},Vl=e=>{ge.value===e&&(ge.value=void 0)};
function ga(){let[e,n]=Nn(""),[t,r]=Nn("List"),[o,s]=Nn(new Map),[a,i]=Nn(new Map),{predicates:l,types:c}=P.value;ma(()=>{Tr()},[]),ma(()=>{ca(l).then(s,()=>{}),
Vn().then(u=>i(new Map(u.map(p=>[p.predicate,p.bytes??0]))),()=>{})},[l]);let d=Ql(()=>l.filter(u=>u.predicate.toLowerCase().includes(e.toLowerCase())),[l,e]);return k(
"main",{class:`schema ${ge.value?"editing":""}`},k("section",{class:"panel","aria-label":"Predicates"},k("div",{class:"head"},k("h1",null,"Schema"),k("div",{class:"\
views",role:"tablist","aria-label":"View"},["List","Graph"].map(u=>k("button",{role:"tab","aria-selected":t===u,onClick:()=>r(u)},u))),k("input",{type:"search",
hidden:t!=="List","aria-label":"Find a predicate",placeholder:"Find a predicate",value:e,onInput:u=>n(u.currentTarget.value)}),k("span",{class:"dim"},l.length,"\
 predicates"),k("span",{class:"fill"}),k("button",{class:"framed",onClick:()=>ge.value=Jl},"New predicate")),t==="Graph"&&k(pa,{edit:fa}),k("div",{class:"scroll",
hidden:t!=="List",tabIndex:0,role:"region","aria-label":"List of predicates"},k("table",{class:"list"},k("thead",null,k("tr",null,k("th",null,"Predicate"),k("th",
null,"Type"),k("th",null,"Index"),k("th",null,"Other"),k("th",{class:"number"},"Nodes"),k("th",{class:"number"},"Size"))),k("tbody",null,d.map(u=>k(Hl,{key:u.predicate,
predicate:u,count:o.get(u.predicate),bytes:a.get(u.predicate)})))),l.length===0&&k("p",{class:"empty dim"},"The database has no predicates yet. The first write \
defines them, or a new one here."))),k("section",{class:"panel types","aria-label":"Types"},k("div",{class:"head"},k("h2",null,"Types"),k("span",{class:"fill"}),
k("button",{onClick:()=>ge.value={title:"New type",text:`type Name {
  
}`}},"New type")),k("ul",{class:"scroll"},c.map(u=>k("li",{key:u.name},k("button",{onClick:()=>fa(u)},u.name),k("ul",null,u.fields.map(p=>k("li",{class:"mono"},
p.name))))),c.length===0&&k("li",{class:"dim"},"A type is a list of predicates. It gives nodes a colour, and expand(_all_) its meaning."))),ge.value&&k(ua,{key:JSON.
stringify(ge.value),edited:ge.value,close:Vl}))}function Hl({predicate:e,count:n,bytes:t}){let r=Sr.value.get(e.predicate),o=ge.value&&"predicate"in ge.value&&ge.
value.predicate===e,s=[e.reverse&&"reverse",e.count&&"count",e.unique?"unique":e.upsert&&"upsert",e.no_conflict&&"noconflict",e.owns&&"owns"].filter(Boolean);return k(
"tr",{class:o?"on":""},k("td",null,k("button",{class:"mono",onClick:()=>ge.value={predicate:e,isNew:!1}},e.predicate)),k("td",null,e.list?`[${e.type}]`:e.type,e.
lang&&"@"),k("td",null,e.tokenizer?.join(" "),r!==void 0&&k("progress",{"aria-label":`Index of ${e.predicate}`,value:r})),k("td",{class:"dim"},s.join(" ")),k("t\
d",{class:"number"},n?.toLocaleString("en")),k("td",{class:"number"},t?K(t):""))}import{h as be,useState as Xl}from"../lib/preact.js";async function ba(){await $("/v1/example",{method:"POST",type:"application/json",body:"{}"}),await we()}import{computed as Kl,effect as Yl,signal as Zl}from"../lib/preact.js";var Cn=e=>()=>{pe(e),ie.value="editor",D("query")},Nr=e=>ue.value.result?.data[e]??[],On=(e,n)=>ae.value?.kind===e&&ae.value.subject.includes(n),Ce=[{title:"Ask",
text:"A query names the fields that you want. The result has the same shape.",action:{label:"Write a query",run:Cn(`# Who directed the most films?
{
  var(func: has(director.film)) { n as count(director.film) }
  prolific(func: uid(n), orderdesc: val(n), first: 3) {
    name@en
    films: val(n)
  }
}
`)},tasks:[{text:"Run it with Ctrl Enter, and open Table.",isDone:()=>Nr("prolific").length>0},{text:"Change first: 3 to 5, and run it again.",isDone:()=>Nr("pr\
olific").length>=5}]},{title:"See",text:"Edges lead from node to node. Nested braces follow them, and a tilde follows an edge backwards.",action:{label:"Write t\
he next query",run:Cn(`# What became of Kurosawa's films?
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
`)},tasks:[{text:"Run it, and open Graph.",isDone:()=>Nr("kurosawa").length>0},{text:"Click on a node, or go to the graph with Tab and press an arrow key. The p\
anel shows everything about the node.",isDone:()=>ae.value?.kind==="selected"}]},{title:"Walk",text:"You need no query to look around. Explore begins with one n\
ode, and each click adds neighbours.",action:{label:"Open Explore",run:()=>D("explore")},tasks:[{text:"Find \u201CJohn Sturges\u201D, and show his films: press E, or clic\
k on director.film.",isDone:()=>On("expanded","John Sturges")},{text:"Which actors played for him and for Sergio Leone? Find \u201CSergio Leone\u201D, and ask how he is c\
onnected to John Sturges.",isDone:()=>On("connected","Sergio Leone")&&On("connected","John Sturges")}]},{title:"Change",text:"A change is written as facts: subj\
ect, predicate, object. This one adds you as a critic with a rating for a film.",action:{label:"Write the change",run:Cn(`# Rate a film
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
`)},tasks:[{text:"Preview it with Ctrl Enter. Nothing is saved until you press Change data.",isDone:()=>/^Saved/.test(ue.value.message??"")},{text:"Press Ctrl K\
, and find \u201CYou\u201D in the graph.",isDone:()=>On("selected","You")}]},{title:"Look inside",text:"The plan shows what a query costs, and which index it us\
es.",action:{label:"Write a search",run:Cn(`# Films with both words
{
  q(func: allofterms(name@en, "apollo men")) {
    name@en
    directed_by { name@en }
  }
}
`)},tasks:[{text:"Run it, and open Plan. The first step searches \u201Cby index\u201D.",isDone:()=>ue.value.text.includes("allofterms")&&ue.value.result!==void 0},
{text:"In Schema, choose name, and remove the index term. Do not apply it: without this index, the server would refuse the query.",isDone:()=>ae.value?.kind==="\
previewed"&&ae.value.subject.startsWith("name:")&&!ae.value.subject.includes("term")}]}],va="dragg.tour",rt=Zl(JSON.parse(localStorage.getItem(va)??"null")??{chapter:-1,
done:[]});rt.subscribe(e=>localStorage.setItem(va,JSON.stringify(e)));var Cr=Kl(()=>Ce[rt.value.chapter]);function Gt(e){ae.value=void 0,rt.value={chapter:e<Ce.
length?e:-1,done:[]}}Yl(()=>{let e=Cr.value,{chapter:n,done:t}=rt.value,r=e?.tasks.map((o,s)=>t[s]===!0||(s===0||t[s-1]===!0)&&o.isDone())??[];r.some((o,s)=>o!==
(t[s]??!1))&&(rt.value={chapter:n,done:r})});function ya(){let[e,n]=Xl(""),t=B.value.has("director.film"),r=s=>{Gt(s);let{action:a}=Ce[s];a?a.run():D("query")},o=()=>{n("Loading\u2026"),ba().then(()=>r(0),
s=>n(s.message))};return be("main",null,be("section",{class:"panel","aria-label":"Tour"},be("div",{class:"empty"},be("h1",null,"From zero to your own query in f\
ive minutes"),t?be("p",null,"Each step happens on the real pages. You can leave at any time."):be("p",null,"The tour uses an example with about 1,150 films, the\
ir directors and some actors."," ",P.value.predicates.length>0&&"It adds them to your database, with the predicates that the page Schema then shows."),be("ol",{
class:"chapters"},Ce.map((s,a)=>be("li",null,be("button",{disabled:!t,onClick:()=>r(a)},a+1,". ",s.title),be("span",{class:"dim"},s.text)))),t?be("button",{class:"\
run",onClick:()=>r(0)},"Start"):be("button",{class:"run",onClick:o},"Load the example and start"),e&&be("p",{role:"status"},e))))}import{h as ce}from"../lib/preact.js";var En=async(e,n={})=>(await $("/admin",{type:"application/json",body:JSON.stringify({query:e,variables:n})})).data,ha=async()=>F.value?En("{ users: queryUser {\
 name groups { name } } groups: queryGroup { name rules { predicate permission } } }"):null,Or=(e,n)=>En(`mutation ($input: [Add${e}Input!]!) { add${e}(input: $\
input) { __typename } }`,{input:[n]}),xt=(e,n,t)=>En(`mutation ($input: Update${e}Input!) { update${e}(input: $input) { __typename } }`,{input:{filter:{name:{eq:n}},
...t}}),wa=(e,n)=>En(`mutation ($name: String!) { delete${e}(filter: { name: { eq: $name } }) { msg } }`,{name:n});var Er=["none","alter","write","write, alter","read","read, alter","read, write","read, write, alter"];function xa(){let e=ee(ha,10),{value:n,act:t}=e,[r,o]=[n?.
users.map(d=>d.name)??[],n?.groups.map(d=>d.name)??[]],s=(d,u,p)=>ce("span",{class:"item"},d,Fe.value&&ce("button",{"aria-label":`Remove ${d} from ${u}`,onClick:()=>confirm(
`Remove ${d} from ${u}?`)&&t(p)},"\xD7")),a=(d,u)=>r.includes(d)?xt("User",d,{set:{password:u}}):Promise.reject(new Error(`There is no user ${d}.`)),i=(d,u)=>Fe.
value&&u!==(d==="User"?"groot":"guardians")&&ce(Ke,{name:u,effect:"This cannot be undone.",remove:()=>t(()=>wa(d,u))}),l=n?.users.map(({name:d,groups:u})=>[d,u?.
map(p=>s(p.name,d,()=>xt("User",d,{remove:{groups:[p]}}))),i("User",d)]),c=n?.groups.map(({name:d,rules:u})=>[d,d==="guardians"?"everything":u?.map(p=>s(`${p.predicate}\
: ${Er[p.permission]}`,d,()=>xt("Group",d,{remove:{rules:[p.predicate]}}))),i("Group",d)]);return n===null?ce(oe,{title:"Users",live:e},ce("p",{class:"panel not\
ice"},"The database has no access control, and so no users. The flag --access turns it on.")):ce(oe,{title:"Users",live:e},ce(xe,{title:"Users",columns:["Name",
"Groups","Action"],rows:l,empty:"None."},Fe.value?[ce(Re,{action:"Add user",act:t,fields:[["Name",""],["Password",""]],change:(d,u)=>Or("User",{name:d,password:u})}),
ce(Re,{action:"Add to group",act:t,fields:[["User",["",...r]],["Group",["",...o]]],change:(d,u)=>xt("User",d,{set:{groups:[{name:u}]}})}),ce(Re,{action:"Set pas\
sword",act:t,fields:[["User",""],["Password",""]],change:a})]:ce("p",{class:"notice dim"},"Only guardians see and change other users.")),ce(xe,{title:"Groups",columns:[
"Name","Permissions","Action"],rows:c,empty:"None."},Fe.value&&[ce(Re,{action:"Add group",act:t,fields:[["Name",""]],change:d=>Or("Group",{name:d})}),ce(Re,{action:"\
Set permission",act:t,fields:[["Group",["",...o]],["Predicate","name, or dgraph.all"],["Permission",["",...Er.slice(1)]]],change:(d,u,p)=>xt("Group",d,{set:{rules:[
{predicate:u,permission:Er.indexOf(p)}]}})})]))}import{Fragment as Ta,h as A}from"../lib/preact.js";import{h as st}from"../lib/preact.js";var ec={query:"M4 5l4 5-4 5M10 15h6",graphql:"M10 3l6 3.5v7L10 17l-6-3.5v-7zM10 3L4 13.5h12z",explore:"M5 6a2 2 0 1 0 .01 \
0M15 5a2 2 0 1 0 .01 0M11 15a2 2 0 1 0 .01 0M7 8h6M6 10l4 5M14 9l-2 6",schema:"M3 5h14M3 10h14M3 15h9",data:"M4 5c0-2.7 12-2.7 12 0s-12 2.7-12 0v10c0 2.7 12 2.7\
 12 0V5M4 10c0 2.7 12 2.7 12 0",cluster:"M4 4h12v5H4zM4 11h12v5H4zM7 6.5h.1M7 13.5h.1",tour:"M10 3l2 5 5 2-5 2-2 5-2-5-5-2 5-2z"},ka=({name:e})=>st("svg",{viewBox:"\
0 0 20 20","aria-hidden":"true"},st("path",{d:ec[e]})),$a=()=>st("svg",{viewBox:"0 0 24 24","aria-hidden":"true"},st("path",{d:"M5 4h6.5a8 8 0 0 1 0 16H5z"}),st(
"circle",{cx:"5",cy:"4",r:"2.4"}),st("circle",{cx:"5",cy:"20",r:"2.4"}),st("circle",{cx:"19.5",cy:"12",r:"2.4"}));import{h as ot,signal as tc,useEffect as Rr,useMemo as nc,useRef as rc,useState as Lr}from"../lib/preact.js";var kt=tc(!1);function Sa({entries:e,find:n}){let t=rc(
null),[r,o]=Lr(""),[s,a]=Lr([]),[i,l]=Lr(0),c=nc(e,[]),d=r.trim().toLowerCase(),p=[...c.filter(f=>`${f.label} ${f.detail}`.toLowerCase().includes(d)).slice(0,s.
length>0?8:50),...s];Rr(()=>t.current?.showModal(),[]),Rr(()=>{l(0);let f=setTimeout(()=>{(d.length>1?n(r).catch(()=>[]):Promise.resolve([])).then(a)},80);return()=>clearTimeout(
f)},[r]),Rr(()=>document.getElementById(`found-${i}`)?.scrollIntoView({block:"nearest"}),[i]);let g=f=>{f&&(t.current?.close(),f.open())},C=f=>{let E={ArrowDown:1,
ArrowUp:-1}[f.key];if(E)l((i+E+p.length)%Math.max(p.length,1));else if(f.key==="Enter")g(p[i]);else return;f.preventDefault()};return ot("dialog",{class:"palett\
e",ref:t,"aria-label":"Find",onClose:()=>kt.value=!1,onClick:f=>f.target===f.currentTarget&&t.current?.close()},ot("input",{role:"combobox","aria-expanded":"tru\
e","aria-controls":"found","aria-activedescendant":`found-${i}`,"aria-label":"Find a node, page or command",placeholder:"Find a node, page or command",value:r,onInput:f=>o(
f.currentTarget.value),onKeyDown:C}),ot("ul",{id:"found",role:"listbox","aria-label":"Found"},p.map((f,E)=>ot("li",{id:`found-${E}`,role:"option","aria-selected":E===
i,onClick:()=>g(f)},ot("b",{class:"cut"},f.label),ot("span",null,f.detail))),p.length===0&&ot("li",{role:"option","aria-selected":"false"},"Nothing found")))}function Pa({pages:e,current:n,tabs:t,addTab:r,children:o}){return A(Ta,null,Ee.value?null:A("div",{class:"strip",role:"alert"},A("b",null,"No response from ",location.
host,".")," Your text is kept. Trying again every second."),A("nav",{class:"pages","aria-label":"Pages"},A("a",{class:"logo",href:"#query","aria-label":"Dragg"},
A($a,null)),e.map(({name:s,title:a})=>A(Ta,{key:s},s==="tour"&&A("span",{class:"fill"}),A("a",{href:`#${s}`,"aria-current":n===s?"page":void 0},A(ka,{name:s}),a)))),
A("header",{class:"top"},A("ul",{class:"tabs","aria-label":"Open queries"},t.map(s=>A("li",{class:s.isCurrent?"on":""},A("button",{class:"cut","aria-current":s.
isCurrent?"true":void 0,onClick:s.open},s.name),t.length>1&&A("button",{class:"close","aria-label":`Close ${s.name}`,onClick:s.close},"\xD7")))),A("button",{"ar\
ia-label":"New query",onClick:r},"+"),A("span",{class:"fill"}),A("button",{class:"find",onClick:()=>kt.value=!0},"Find a node, page or command ",A("kbd",null,"C\
trl K")),F.value&&A("button",{onClick:Wr},"Log out ",F.value.user),A("span",{class:`status ${Ee.value?"":"lost"}`},A("i",null),A("span",null,location.hostname,"\
, ",Ee.value?"connected":"no response"))),o)}import{h as Be,signal as sc,useEffect as oc,useRef as ac}from"../lib/preact.js";var zt=sc(!1),ic=[["Ctrl K","Find a node, page, predicate, saved query or comman\
d"],["Ctrl Enter","Run the query"],["Ctrl Space","Suggest words"],["Ctrl /","Turn lines into comments"],["Arrows","In a graph: follow an edge in that direction"],
["E or Enter","In a graph: show the neighbours of the selected node"],["H","In a graph: hide the selected node"],["+ \u2212 F","In a graph: zoom, and show every\
thing"],["Esc","Close, or select nothing"]];function Na(){let e=ac(null);return oc(()=>e.current?.showModal(),[]),Be("dialog",{ref:e,"aria-label":"Keys",onClose:()=>zt.
value=!1},Be("div",{class:"body"},Be("h2",null,"Keys"),Be("dl",{class:"keys"},ic.map(([n,t])=>[Be("dt",null,n),Be("dd",null,t)])),Be("form",{method:"dialog",class:"\
row"},Be("button",{class:"framed"},"Close"))))}import{h as de,useRef as lc}from"../lib/preact.js";function Ca(){let e=lc(null),n=Cr.value;if(!n)return null;let{chapter:t,done:r}=rt.value,o=n.tasks.every((i,l)=>r[l]),s=t===Ce.length-1,a=()=>{Gt(t+1),e.current?.
focus()};return de("aside",{class:"tour panel","aria-label":"Tour"},de("div",{class:"head"},de("span",{class:"dim"},t+1," of ",Ce.length),de("span",{class:"fill"}),
de("button",{"aria-label":"Leave the tour",onClick:()=>Gt(Ce.length)},"\xD7")),de("div",{class:"steps",role:"status"},de("h2",null,n.title),de("p",null,n.text),
n.action&&de("button",{class:"framed",ref:e,onClick:n.action.run},n.action.label),de("ol",null,n.tasks.map((i,l)=>de("li",{class:r[l]?"done":""},de("i",{"aria-l\
abel":r[l]?"Done":"To do",role:"img"},r[l]?"\u2713":l+1),de("span",null,i.text)))),de("button",{class:o?"run":"",onClick:a},s?"Finish":o?`Next: ${Ce[t+1].title}`:
"Skip this step")))}var Wt=[{name:"query",title:"Query",page:na},{name:"graphql",title:"GraphQL",page:_o},{name:"explore",title:"Explore",page:go},{name:"schema",title:"Schema",page:ga},
{name:"data",title:"Data",page:eo},{name:"cluster",title:"Cluster",page:Cs},{name:"tour",title:"Tour",page:ya}],Oa=[{name:"queries",title:"Queries",page:Do},{name:"\
backups",title:"Backups",page:yo},{name:"feeds",title:"Feeds",page:ho},{name:"adapters",title:"Adapters",page:is},{name:"users",title:"Users",page:xa}];function pc(){
let e=[...Wt,...Oa,{name:"node",title:"Node",page:Fo}].find(t=>t.name===se.value.page)??Wt[0];uc(()=>{document.title=`${e.name==="query"?ir(Y.value):e.title} \xB7 \
Dragg`});let n=U.value.map(t=>({name:ir(t),isCurrent:e.name==="query"&&t.id===Y.value.id,open:()=>{Ge.value=t.id,D("query")},close:()=>co(t.id)}));return at(Pa,
{pages:Wt,current:Wt.includes(e)?e.name:"cluster",tabs:n,addTab:Ea},He.value?at(Ao,null):at(e.page,null),at(Ca,null),zt.value&&at(Na,null),kt.value&&at(Sa,{entries:mc,
find:fc}))}function Ea(){pe(""),D("query")}function mc(){let e=[["Run the query","Ctrl \u21B5",()=>{Le()}],["New query","",Ea],["Show all keys","?",()=>zt.value=
!0],["Light theme","",()=>Ye.value="light"],["Dark theme","",()=>Ye.value="dark"],["Theme of the system","",()=>Ye.value="system"]],n=ye.value.filter(r=>r.saved).
map(r=>({label:Oe(r.text),detail:"saved query",open:()=>(pe(r.text,r.values),D("query"))})),t=P.value.predicates.map(r=>({label:r.predicate,detail:Qt(r),open:()=>(pe(
zn(r.predicate)),D("query"))}));return[...[...Wt,...Oa].map(({name:r,title:o})=>({label:o,detail:"page",open:()=>D(r)})),...e.map(([r,o,s])=>({label:r,detail:o||
"command",open:s})),...n,...t]}async function fc(e){return(await Vt(e)).map(({uid:t,label:r,type:o})=>({label:r,detail:o||t,open:()=>(ie.value="graph",D("explor\
e",{node:t}))}))}addEventListener("keydown",e=>{(e.ctrlKey||e.metaKey)&&e.key.toLowerCase()==="k"&&(e.preventDefault(),kt.value=!0);let n=e.composedPath()[0];e.
key==="?"&&!n.isContentEditable&&!/^(INPUT|TEXTAREA|SELECT)$/.test(n.tagName)&&(zt.value=!0)});function Ra(){let{page:e,parameters:n}=se.value,t=n.get("text");e!==
"query"||t===null||(pe(t,JSON.parse(n.get("values")??"{}")),Kt("query"))}Ra();addEventListener("hashchange",Ra);dc(at(pc,null),document.body);ns();cc(()=>{!Ee.value||
He.value&&!F.value||(we().catch(()=>{}),Ts().catch(()=>{}))});Kr();
