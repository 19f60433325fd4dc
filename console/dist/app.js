import{effect as Td,h as ht,render as Nd,useEffect as Cd}from"../lib/preact.js";var b=(e,t)=>({form:e,text:t}),Xe={pagerank:b("pagerank(p, iterations: 20, damping: 0.85)","The nodes of the edges p, the most important first."),components:b("\
components(p)","The nodes of the edges p, each with the smallest uid that is connected to it."),strong_components:b("strong_components(p)","Like components, for\
 nodes that reach each other in the direction of p."),label_propagation:b("label_propagation(p, iterations: 10)","Communities, by the most frequent label of the\
 neighbors."),louvain:b("louvain(p, resolution: 1)","Communities with many edges p inside, and few between them."),triangles:b("triangles(p)","The nodes of the \
edges p, each with its number of triangles."),clustering:b("clustering(p)","The nodes of the edges p, each with the fraction of its pairs of neighbors that have\
 an edge."),distances:b("distances(p, from: 0x1)","The nodes that the edges p reach from a start, the nearest first."),jaccard:b("jaccard(p, from: 0x1)","The no\
des that share targets of the edges p with a start, the most similar first."),betweenness:b("betweenness(p, samples: 100)","The nodes of the edges p, each with \
the number of shortest paths through it.")},ji=[["nodes",b("nodes: type(T)","Only these nodes belong to the graph, also without edges."),Object.keys(Xe)],["weig\
ht",b("weight: f","The facet with the weights of the edges."),["pagerank","label_propagation","louvain","distances"]],["directed",b("directed: false","Whether t\
he direction of edges matters."),["pagerank","clustering","distances","betweenness","jaccard"]],["iterations",b("iterations: 20","The maximum number of iteratio\
ns."),["pagerank","label_propagation","louvain"]],["damping",b("damping: 0.85","The part of its rank that a node passes on."),["pagerank"]],["resolution",b("res\
olution: 1","A higher value finds smaller communities."),["louvain"]],["from",b("from: uid(v)","The start."),["distances","pagerank","jaccard"]],["depth",b("dep\
th: 3","The maximum number of edges from the start."),["distances"]],["samples",b("samples: 100","Estimates the result from the paths of so many nodes."),["betw\
eenness"]]],ms=e=>Object.fromEntries(ji.filter(t=>t[2].includes(e)).map(t=>[t[0],t[1]])),It={eq:b("eq(p, a, b)","Nodes whose p equals one of the values."),has:b(
"has(p)","Nodes with a value or an edge of p."),uid:b("uid(0x1, v)","Nodes with these uids, or those of a variable."),type:b("type(T)","Nodes of a type."),allofterms:b(
'allofterms(p, "a b")',"Nodes whose text contains all words."),anyofterms:b('anyofterms(p, "a b")',"Nodes whose text contains one of the words."),alloftext:b('a\
lloftext(p, "a b")',"Nodes whose text contains all words, by their stems."),anyoftext:b('anyoftext(p, "a b")',"Nodes whose text contains one of the words, by th\
eir stems."),search:b('search(p, 10, "a b")',"The 10 texts that fit the words best. Only at the root."),nearest:b("nearest(p, 10, $v)","The 10 nodes with the mo\
st similar vectors. Only at the root."),fuse:b("fuse(10, a, b)","The 10 nodes with the best places in the variables a and b. Only at the root."),regexp:b("regex\
p(p, /a.*b/i)","Nodes whose text matches. i ignores upper and lower case."),match:b('match(p, "text", 2)',"Nodes whose text differs by at most that many letters\
."),ngram:b('ngram(p, "a b")',"Nodes whose text contains the words next to each other."),ge:b("ge(p, a)","Nodes whose p is at least a."),gt:b("gt(p, a)","Nodes \
whose p is greater than a."),le:b("le(p, a)","Nodes whose p is at most a."),lt:b("lt(p, a)","Nodes whose p is less than a."),between:b("between(p, a, b)","Nodes\
 whose p is from a to b, both included."),uid_in:b("uid_in(p, 0x1)","Nodes whose edge p leads to one of the given nodes. Only in filters."),near:b("near(p, [lon\
, lat], metres)","Nodes whose place is near a point."),within:b("within(p, [[\u2026]])","Nodes whose place is in a polygon."),contains:b("contains(p, [lon, lat]\
)","Nodes whose polygon contains a point."),intersects:b("intersects(p, [[\u2026]])","Nodes whose polygon overlaps another one.")},er={first:b("first: 10","Only\
 the first nodes."),offset:b("offset: 10","Skips nodes."),after:b("after: 0x2a","Only nodes with a greater uid, or those after a cursor()."),orderasc:b("orderas\
c: p","Sorts by a predicate, the smallest first."),orderdesc:b("orderdesc: p","Sorts by a predicate, the largest first.")},tr={"@filter":b("@filter(\u2026)","Ke\
eps the nodes that fulfil a condition."),"@cascade":b("@cascade","Omits nodes that lack one of the fields."),"@normalize":b("@normalize","Returns one flat objec\
t for each path, with the fields that have another key."),"@recurse":b("@recurse(depth: 3)","Requests the same fields again below every edge."),"@groupby":b("@g\
roupby(p)","Groups nodes by a value."),"@facets":b("@facets","Returns the facets of an edge.")},nr={uid:b("uid","The uid of the node."),count:b("count(p)","The \
number of values or edges."),expand:b("expand(_all_)","Every field of the node's types."),val:b("val(x)","The value of a variable for the node."),score:b("score\
()","The score that the search or algorithm of the block has computed."),cursor:b("cursor()","The position of the node in the order of its list, for after."),math:b(
"math(a + b)","A value that is computed from variables.")},wt=["int","float","bigfloat","exact","year","month","day","hour","bool"],_i={lt:wt,le:wt,ge:wt,gt:wt,
between:wt,eq:[...wt,"hash","term","fulltext","search","ngram","sha256"],anyofterms:["term"],allofterms:["term"],anyoftext:["fulltext","search"],alloftext:["ful\
ltext","search"],search:["search"],ngram:["ngram"],regexp:["trigram"],match:["trigram"],near:["geo"],within:["geo"],contains:["geo"],intersects:["geo"]};function cn(e,t){
let n=_i[e];return!n||n.some(r=>t.includes(r))?void 0:n}var Ii=[["comment",/#[^\n]*/y],["string",/"(?:[^"\\\n]|\\.)*"?/y],["variable",/\$\w*/y],["spread",/\.\.\.\s*\w*/y],["directive",/@(?=filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if|lang|index|reverse|count|upsert)\w+/y],
["language",/@[\w:.*-]*/y],["number",/-?\d+(?:\.\d+)?(?![\w.])/y],["word",/<~?[^>\n]*>?|~?<[^>\n]*>?|~?[\p{L}_][\p{L}\p{N}_.-]*|~|0x[0-9a-fA-F]+|\d[\w-]*/uy]],Dt=new Set(
["has","eq","lt","le","gt","ge","between","anyofterms","allofterms","anyoftext","alloftext","ngram","regexp","match","near","within","contains","intersects","ui\
d_in","checkpwd","count","similar_to","nearest","search","highlight"]),fs=new Set(["uid","type","val","math","min","max","sum","avg","expand","len","distance","\
score","cursor","fuse"]);function Ce(e){let t=[],n=[{place:"top",owner:"",argument:0,key:""}];for(let r=0;r<e.length;){if(/\s/.test(e[r])){r++;continue}let s=n.
at(-1),[o,a]=Di(e,r,s),i={kind:o,text:a,from:r,to:r+a.length,place:s.place,role:""};r=i.to,o==="mark"?qi(i,t,n):o==="word"&&(i.role=Gi(i,s,e)),o!=="comment"&&t.
push(i)}return{tokens:t,frames:n}}function Di(e,t,n){if(e[t]==="/"&&n.owner==="regexp"){let r=/\/(?:[^/\\\n]|\\.)*\/?\w*/y;return r.lastIndex=t,["pattern",r.exec(
e)[0]]}for(let[r,s]of Ii){s.lastIndex=t;let o=s.exec(e);if(o?.[0])return[r,o[0]]}return["mark",e[t]]}function qi(e,t,n){let r=n.at(-1);switch(e.text){case"(":case"\
{":n.push(Fi(e.text,t,r));break;case")":case"}":n.length>1&&n.pop();break;case",":r.argument++,r.key="";break;case":":r.key=t.at(-1)?.text??""}}function Fi(e,t,n){
let r=t.at(-1),s=r?.kind==="word"||r?.kind==="directive"?r.text.toLowerCase():(r?.kind==="language",""),o=i=>({place:i,owner:s,argument:0,key:""});if(e==="(")return n.
place==="top"?o(s==="schema"?"schema":"parameters"):s==="@filter"?o("filter"):s==="@groupby"?o("group"):r?.kind==="directive"||n.place==="directive"?o("directiv\
e"):n.place==="blocks"?o("options"):n.place==="filter"&&r?.text==="("||n.place==="filter"&&/^(and|or|not)$/.test(s)?o("filter"):n.place==="body"&&!Dt.has(s)&&!fs.
has(s)?o("options"):o("arguments");if(/^(set|delete)$/.test(s)&&(n.place==="blocks"||n.place==="quads"))return o("quads");if(n.place==="quads"||n.place==="schem\
a")return o(n.place);if(n.place!=="top")return o(s==="query"&&n.owner==="upsert"||s==="mutation"?"blocks":"body");let a=t.findLast(i=>i.place==="top"&&(i.role===
"keyword"||i.text==="}"))?.text.toLowerCase();return o(a==="fragment"?"body":a==="schema"?"schema":"blocks")}function Gi(e,t,n){let r=/^\s*(\bas\b|[:({@]|)/.exec(
n.slice(e.to,e.to+40))?.[1],s=e.text.toLowerCase();switch(t.place){case"top":return/^(query|fragment|schema|upsert|mutation)$/.test(s)?"keyword":"block";case"bl\
ocks":return/^(as|var|shortest|set|delete|query|mutation)$/.test(s)?"keyword":"block";case"options":return r===":"?"keyword":t.key==="func"||s==="score"&&r==="("?
"function":/^order(asc|desc)$/.test(t.key)&&r!=="("?"predicate":"";case"filter":return/^(and|or|not)$/.test(s)?"keyword":"function";case"arguments":return t.owner===
"type"?"type":r==="("?"function":Object.hasOwn(Xe,t.owner)?r===":"?"keyword":t.key?"":"predicate":t.argument===0&&Dt.has(t.owner)&&s!=="uid"?"predicate":"";case"\
group":return r==="("?"function":"predicate";case"body":return r===":"||r==="as"?"alias":s==="as"?"keyword":r==="("&&(Dt.has(s)||fs.has(s))?"function":s==="uid"?
"keyword":"predicate";default:return""}}var qt=e=>e.replace(/^[<~]+|>$/g,"");function gs(e){return[...(/^[^{]*?\bquery\b[^({]*\(([^)]*)\)/s.exec(e.replace(/#[^\n]*/g,
""))?.[1]??"").matchAll(/(\$\w+)\s*:\s*(\w+)(!?)\s*(?:=\s*("(?:[^"\\]|\\.)*"|[^\s,]+))?/g)].map(([,n,r,s,o])=>({name:n,type:r,required:s==="!",initial:o?.startsWith(
'"')?JSON.parse(o):o??""}))}var rr=e=>/^\s*(upsert\b|mutation\b|\{\s*(set|delete)\s*\{)/.test(e.replace(/#[^\n]*/g,""));function bs(e){let t=/^\s*#\s*(\S[^\n]*)/.
exec(e)?.[1];if(t)return t.trim();if(rr(e))return"Change";let n=/\bquery\s+(\w+)/.exec(e)?.[1];if(n&&n.length>1)return n;let r=Ce(e).tokens.find(s=>s.place==="b\
locks"&&s.role==="block")?.text;return r&&r.length>1?r:/\bfunc\s*:\s*(\w+\([^)]*\))/.exec(e)?.[1]??n??r??"Untitled"}var Wi=50;function dn(e){let t=e.type==="uid"?"edge":e.type+(e.lang?"@":"");return[e.list&&e.type!=="uid"?`[${t}]`:t,...e.tokenizer??[],e.count?"count":""].filter(
Boolean).join(" ")}function ys(e,t,n){let r=e.slice(0,t),s=/(?:\.\.\.|[$@~]|<)?[\p{L}\p{N}_.]*$/u.exec(r)[0],o=t-s.length,a=Ce(r.slice(0,o)),i=a.tokens.at(-1);if(i?.
kind==="string"&&i.to===o&&!/[^\\]"$/.test(i.text)||/#[^\n]*$/.test(r))return;let c=i!==void 0&&i.to===o,d=s.startsWith("@")?c&&i.kind==="word"?Bi(e):et(tr):zi(
a,e,n,s),u=s.toLowerCase(),m=d.filter(p=>p.label.toLowerCase().includes(u)||p.label.toLowerCase().startsWith(u));return m.sort((p,S)=>Number(S.label.toLowerCase().
startsWith(u))-Number(p.label.toLowerCase().startsWith(u))),{from:o,suggestions:m.slice(0,Wi)}}function zi({tokens:e,frames:t},n,r,s){let o=t.at(-1),a=!t.some(i=>i.
place==="filter"||i.place==="body");if(s.startsWith("$"))return[...new Set(n.match(/\$\w+/g))].filter(i=>i!==s).map(i=>({label:i}));if(s.startsWith("..."))return vs(
n);switch(o.place){case"top":return[{label:"query",detail:"with variables",apply:`query name($a: string) {
  
}`},{label:"fragment",detail:"named fields",apply:`fragment name {
  
}`}];case"blocks":return[{label:"q(func: \u2026)",apply:"q(func: "},{label:"var(func: \u2026)",apply:"var(func: ",info:"A block that does not appear in the resu\
lt."}];case"options":return o.key==="func"?et({...It,...Xe},"(").filter(i=>i.label!=="uid_in"):o.key.startsWith("order")?r.predicates.filter(i=>i.type!=="uid").
map(Ft):o.key?[]:[...t.at(-2)?.place==="blocks"&&o.argument===0?[{label:"func",apply:"func: "}]:[],...et(er,": ")];case"filter":return e.at(-1)?.text===")"?[{label:"\
and"},{label:"or"}]:[...et(It,"("),{label:"not"}];case"arguments":return Ui(o,a,n,r);case"group":return r.predicates.map(Ft);case"body":return[...ws(r),...et(nr),
...vs(n)];default:return[]}}function Ui(e,t,n,r){if(e.owner==="type"||e.owner==="expand")return[...e.owner==="expand"?[{label:"_all_"}]:[],...r.types.map(o=>({label:o.
name,detail:"type"}))];if(Object.hasOwn(Xe,e.owner))return Ji(e,r);if(e.argument>0)return[];if(!Dt.has(e.owner))return[...new Set([...n.matchAll(/([\w]+)\s+as\b/g)].
map(o=>o[1]))].map(o=>({label:o,detail:"variable"}));let s=r.predicates.filter(o=>!t||!cn(e.owner,o.tokenizer??[]));return e.owner==="has"||e.owner==="count"?ws(
{...r,predicates:s}):s.filter(o=>o.type!=="uid").map(Ft)}function Ji(e,t){if(e.key==="nodes")return et(It,"(").filter(r=>!/^(uid_in|search|nearest|fuse)$/.test(
r.label));if(e.key)return[];let n=t.predicates.filter(r=>r.type==="uid").map(Ft);return e.argument===0?n:[...et(ms(e.owner),": "),...n]}var hs=e=>/^~?[\w.-]+$/.
test(e)?e:`<${e}>`,Ft=e=>({label:hs(e.predicate),detail:dn(e)});function ws(e){let t=e.predicates.filter(n=>n.reverse).map(n=>({label:`~${hs(n.predicate)}`,detail:"\
edge backwards"}));return[...e.predicates.map(Ft),...t,{label:"dgraph.type",detail:"[string]"}]}var vs=e=>[...e.matchAll(/\bfragment\s+(\w+)/g)].map(t=>({label:`\
...${t[1]}`,detail:"fragment"}));function Bi(e){return[...[...new Set(["en",...[...e.matchAll(/@([a-z]{2})\b/g)].map(n=>n[1])])].map(n=>({label:`@${n}`})),{label:"\
@.",detail:"any language"},{label:"@*",detail:"all languages"}]}var et=(e,t="")=>Object.entries(e).map(([n,{form:r,text:s}])=>({label:n,detail:r,info:s,apply:r.
startsWith(`${n}(`)?`${n}(`:n+(t===": "?t:"")}));function xs(e,t,n){let r=Ce(e).tokens.find(i=>i.from<=t&&t<i.to);if(!r)return;let s=r.text.toLowerCase(),o=r.role===
"predicate"?void 0:tr[s]??(r.role==="function"?It[s]??Xe[s]:void 0)??nr[s]??er[s],a=n.predicates.find(i=>i.predicate===qt(r.text));return o?{from:r.from,to:r.to,
text:`${o.form}
${o.text}`}:a&&r.role==="predicate"?{from:r.from,to:r.to,text:`${a.predicate}: ${dn(a)}`}:void 0}var tt=new Set(`MATCH RETURN WHERE WITH OPTIONAL UNWIND ORDER BY LIMIT SKIP AS AND OR NOT XOR IN IS NULL TRUE FALSE DISTINCT DESC ASC DESCENDING
  ASCENDING STARTS ENDS CONTAINS CASE WHEN THEN ELSE END CALL YIELD UNION ALL ANY EXISTS COUNT COLLECT SHORTEST EXPLAIN PROFILE SHOW
  FUNCTIONS PROCEDURES CREATE MERGE SET REMOVE DELETE DETACH FOREACH`.split(/\s+/)),ks=[["comment",/\/\/.*|\/\*[^]*?(?:\*\/|$)/],["string",/"(?:[^"\\]|\\[^])*"?|'(?:[^'\\]|\\[^])*'?/],
["name",/(?:`[^`]*`?)+/],["parameter",/\$(?:(?:`[^`]*`?)+|[\p{L}\p{N}_]*)/u],["word",/[\p{L}_][\p{L}\p{N}\p{M}_]*/u],["number",/\d\w*(?:\.\d\w*)?/],["symbol",/\S/]],
Qi=new RegExp(ks.map(([,e])=>`(${e.source})`).join("|"),"gu"),xt=e=>[...e.matchAll(Qi)].map(t=>({kind:ks[t.findIndex((n,r)=>r>0&&n!==void 0)-1][0],text:t[0],from:t.
index,to:t.index+t[0].length})),Hi=["query","schema","fragment","upsert","mutation"];function J(e){if(/^\s*\/[/*]/.test(e))return!0;let t=/^\s*([a-z]+)/i.exec(e)?.[1];
return!t||Hi.some(n=>n.startsWith(t))?!1:tt.has(t.toUpperCase())||!/^[^(]*\{|\(\s*func\s*:/.test(e)}var sr=e=>xt(e).find(t=>t.kind!=="comment")?.text.toUpperCase()===
"EXPLAIN";function un(e){let t=xt(e).map(r=>r.kind==="word"||r.kind==="symbol"?r.text:r.kind==="comment"?"":"x").join(" ");return sr(e)?"reads":/^\s*(CREATE|DROP) (\w+ )?(INDEX|CONSTRAINT)\b|} IN .*TRANSACTIONS/i.
test(t)?"commits":/(?<![.:] |AS )\b(CREATE|INSERT|MERGE|SET|REMOVE|DELETE) (?!:)|CALL \w+ \. (create|merge|refactor) /i.test(t)?"writes":"reads"}var nt=e=>/^[\p{L}_][\p{L}\p{Nd}_]*$/u.
test(e)?e:`\`${e.replaceAll("`","``")}\``,pn=e=>e.replace(/^`|`$/g,"").replaceAll("``","`"),mn=e=>[...new Set(xt(e).flatMap(t=>t.kind==="parameter"&&t.text.length>
1?[`$${pn(t.text.slice(1))}`]:[]))];function $s(e){return(/^\s*\/\/[ \t]*(\S.*)/.exec(e)?.[1]??e.trim().replace(/\s+/g," ")).slice(0,60)}function Ss(e,t,n){let r=e.
split(`
`),s=[...r[t-1]??""].slice(0,n-1).join(""),o=r.slice(0,t-1).reduce((l,c)=>l+c.length+1,s.length),{from:a,to:i}=xt(e).findLast(l=>l.from<=o)??{from:0,to:1};return{
from:a,to:i}}var Ie=e=>J(e)?$s(e):bs(e),fn=e=>J(e)?un(e)==="writes":rr(e);function gn(e){return J(e)?mn(e).map(t=>({name:t,type:"JSON or text",initial:"",required:!0})):gs(e)}import{signal as Ki}from"../lib/preact.js";import{signal as ar}from"../lib/preact.js";var or="dragg.session",q=ar(JSON.parse(sessionStorage.getItem(or)??"null")??void 0);q.subscribe(e=>{e?sessionStorage.
setItem(or,JSON.stringify(e)):sessionStorage.removeItem(or)});var st=ar(!1);function bn(){return q.value?{"X-Dgraph-AccessToken":q.value.access}:{}}var rt=ar(void 0),
Ts=0,Vi=9*6e4;async function Ns(){return q.value?((rt.value===void 0||Ts<Date.now())&&(Ts=Date.now()+Vi,rt.value=await ir({refresh_token:q.value.refresh},"?oper\
ator=true").then(e=>e.access,()=>"")),rt.value?{Authorization:`Bearer ${rt.value}`}:{}):{}}async function Cs(e,t,n){let r=await ir({userid:e,password:t,namespace:n});
q.value={user:e,namespace:n,...r},rt.value=void 0,st.value=!1}function Os(){q.value=void 0,st.value=!0}async function Ps(){let e=q.value;if(!e)return!1;try{return q.
value={...e,...await ir({refresh_token:e.refresh})},!0}catch{return q.value=void 0,!1}}async function ir(e,t=""){let r=await(await fetch(`/login${t}`,{method:"P\
OST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e)})).json();if(r.errors)throw new Error(r.errors[0].message);return{access:r.data.accessJWT,
refresh:r.data.refreshJWT}}var Me=Ki(!0),B=class extends Error{class;line;column;constructor(t,n={}){super(t),this.class=n.class??"",this.line=n.line??0,this.column=n.column??0}},lr=class extends Error{constructor(){
super(`no response from ${location.host}`)}};async function w(e,t={}){let n=await Es(e,t),r=await Rs(n);Ls(n,r)&&!e.startsWith("/v1/")&&await Ps()&&(n=await Es(
e,t),r=await Rs(n)),Ls(n,r)&&!q.value&&(st.value=!0);let s=js(r)??_s(n,r);if(s&&!(t.keepData&&r.data))throw s;return r}async function Es(e,t){let n=e.startsWith(
"/v1/")?await Ns():bn();t.type&&(n["Content-Type"]=t.type);let r=t.method??(t.body===void 0?"GET":"POST");try{let s=await fetch(e,{method:r,headers:n,body:t.body,
signal:t.signal});return Me.value=!0,s}catch(s){throw t.signal?.aborted?s:(Me.value=!1,new lr)}}var Ms=e=>JSON.rawJSON(e);Object.defineProperty(BigInt.prototype,
"toJSON",{value(){return Ms(String(this))}});function As(e,t,{source:n=""}={}){return typeof t=="number"&&!Number.isSafeInteger(t)&&/^-?\d+$/.test(n)?BigInt(n):
t}var cr=class extends Number{constructor(n){super(n);this.source=n}source;toString(){return this.source}toJSON(){return Ms(this.source)}};function Yi(e,t,{source:n=""}={}){
return Number.isInteger(t)&&/[.e]/.test(n)?new cr(n):As(e,t,{source:n})}async function Rs(e){let t=await e.text();try{let n=new URL(e.url).pathname;if(n==="/cyp\
her"&&/\d{16}|\d\.0\b|\de\+/.test(t))return JSON.parse(t,Yi);let r=/^\/(query|mutate|graphql)/.test(n)&&/\d{16}/.test(t);return t===""?{}:JSON.parse(t,r?As:void 0)}catch{
return{errors:[{message:t.slice(0,1e3)}]}}}function js(e){let{errors:t}=e??{};return t?.[0]&&new B(t.map(n=>n.message).join(`
`),{...t[0].locations?.[0],...t[0].extensions})}function _s(e,t){if(e.ok)return;let{code:n,message:r}=t??{};return new B(r??`the server returned status ${e.status}`,
{class:n})}function Ls(e,t){return(js(t)??_s(e,t))?.class==="unauthenticated"}var dr=16<<20;async function ur(e,t={}){let n=t.explain?"explain=true":"debug=true&profile=true",r=await w(`/query?${n}&response-size=${dr}${t.timeout?`&query-t\
imeout=${t.timeout}`:""}`,{type:"application/json",body:JSON.stringify({query:e,variables:t.values??{}}),signal:t.signal}),s=r.extensions??{};return{data:r.data??
{},milliseconds:(s.server_latency?.total_ns??0)/1e6,plan:s.profile??s.explain??[],unknownPredicates:s.unknown_predicates??[],warnings:s.warnings??[]}}var Gt="qu\
ery console",ge=(e,t={})=>ur(`${Gt} ${e}`,t);async function Wt(e){let{data:t}=await ge(e);return Object.values(t)[0]??[]}async function Is(e,t){let{data:n,extensions:r}=await w(
"/mutate",{type:e.trimStart().startsWith("[")?"application/json":"application/rdf",body:e,signal:t}),s=r?.txn??{},o=s.preds??[];return{startTs:s.start_ts??0,hash:s.
hash??"",keys:s.keys??[],preds:o,predicates:[...new Set(o.map(a=>a.replace(/^\d+-\d+-/,"")))].sort(),edges:r?.metrics?.num_uids?.mutation_cost??0,uids:n.uids??{},
warnings:r?.warnings??[]}}async function pr(e,t){let n=e.hash?`&hash=${encodeURIComponent(e.hash)}`:"",r=JSON.stringify({keys:e.keys,preds:e.preds});await w(`/c\
ommit?startTs=${e.startTs}${n}${t?"":"&abort=true"}`,{type:"application/json",body:r})}import{computed as Ds,signal as qs}from"../lib/preact.js";var N=qs({predicates:[],types:[]}),Fe=qs(!1),V=Ds(()=>new Map(N.value.predicates.map(e=>[e.predicate,e]))),zt=e=>e.startsWith("dgraph.");async function $e(){let{
data:e}=await w("/query",{type:"application/dql",body:"schema {}"});N.value={predicates:(e.schema??[]).filter(t=>!zt(t.predicate)),types:(e.types??[]).filter(t=>!zt(
t.name))},Fe.value=!0}function R(e){let[,t,n]=/^(~?)(.*)$/s.exec(e);return/^[\w.-]+$/.test(n)?e:`${t}<${n}>`}var Ge=Ds(()=>{let e=n=>{let r=n.predicate.split(/[./]/).
at(-1),s=["name","title","label"].indexOf(r);return s>=0?s+(r===n.predicate?0:3):n.unique?6:7};return N.value.predicates.filter(n=>(n.type==="string"||n.type===
"default")&&e(n)<7).sort((n,r)=>e(n)-e(r)).map(n=>n.predicate)});function Se(e){for(let t of Ge.value){let n=Object.keys(e).filter(a=>a===t||a.startsWith(`${t}@`)),
r=[...navigator.languages.map(a=>a.slice(0,2)),"en"],s=n.find(a=>a===t)??n.find(a=>r.some(i=>a.includes(`@${i}`)))??n[0],o=s&&e[s];if(o)return String(Array.isArray(
o)?o[0]:o)}return String(e.uid??"")}async function vn(e,t=10,n){let r=e.trim();if(/^0x[0-9a-f]+$/i.test(r))return[{uid:r,label:r,type:"uid"}];let s=Ge.value.slice(0,4).flatMap((l,c)=>Zi(l,r).map((d,u)=>`\
q${c}_${u}(func: ${d}, first: ${t}) { uid dgraph.type label: ${kt(l)} }`));if(r===""||s.length===0)return[];let{data:o}=await ge(`{ ${s.join(`
`)} }`,{signal:n}),a=new Map;for(let l of Object.values(o).flat())a.set(String(l.uid),mr(l));let i=l=>l.label.toLowerCase()===r.toLowerCase()?0:l.label.toLowerCase().
startsWith(r.toLowerCase())?1:2;return[...a.values()].sort((l,c)=>i(l)-i(c)||l.label.localeCompare(c.label)).slice(0,t)}function mr(e){let t=e.label??Se(e);return{
uid:String(e.uid),label:String(Array.isArray(t)?t[0]:t),type:fr(e)}}var fr=e=>String(e["dgraph.type"]?.[0]??""),kt=e=>R(e)+(V.value.get(e)?.lang?"@en:.":"");function We(){
let e=Ge.value[0];return e?`name: ${kt(e)}`:"uid"}function Zi(e,t){let{lang:n,tokenizer:r=[]}=V.value.get(e),s=R(e)+(n?"@.":""),o=JSON.stringify(t),a=r.some(i=>i!==
"trigram")?[`eq(${s}, ${o})`]:[];return r.includes("trigram")&&t.length>=3?[...a,`regexp(${s}, /${t.replace(/[^\p{L}\p{N}\s]/gu,"\\$&")}/i)`]:r.includes("term")?
[...a,`allofterms(${s}, ${o})`]:r.includes("fulltext")?[...a,`alloftext(${s}, ${o})`]:a}function Fs(e){let t=We(),n=e.predicates.filter(l=>l.type==="uid"),r=n.findLast(l=>l.count&&l.list)??n[0],s=e.predicates.find(l=>l.type==="datetime"),o=e.predicates.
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
  }`)}if(a.length===0&&e.predicates[0]){let{predicate:l}=e.predicates[0];a.push({title:`Ten nodes with ${l}`,text:gr(l)})}if(r){let l=`Follow ${r.predicate} wit\
h Cypher`;a.push({title:l,text:`// ${l}
MATCH path = ()-[:${nt(r.predicate)}]->()
RETURN path
LIMIT 25
`})}return a}function gr(e){let n=V.value.get(e)?.type==="uid"?`${R(e)} (first: 10) { ${We()} }`:kt(e),r=Ge.value[0]===e?"uid":We();return`# Ten nodes with ${e}\

{
  nodes(func: has(${R(e)}), first: 10) {
    ${r}
    ${n}
  }
}
`}import{signal as Xi}from"../lib/preact.js";var el=500,Te=Xi([]),tl=new Promise(e=>{let t=indexedDB.open("dragg",1);t.onupgradeneeded=()=>t.result.createObjectStore(
"queries",{keyPath:"text"}),t.onsuccess=()=>e(t.result),t.onerror=()=>e(void 0)});async function Gs(){return(await tl)?.transaction("queries","readwrite").objectStore(
"queries")}async function Ws(){let e=(await Gs())?.getAll();e&&(e.onsuccess=()=>Te.value=[...Te.value,...e.result].sort((t,n)=>n.at-t.at))}async function br(e){
let t=Te.value.find(n=>n.text===e.text);await zs({...e,at:Date.now(),saved:t?.saved})}async function yn(e,t,n){let r=Te.value.find(s=>s.text===e);await zs({...r??
{text:e,values:t,at:Date.now()},saved:n})}async function zs(e){let t=[e,...Te.value.filter(s=>s.text!==e.text)].sort((s,o)=>o.at-s.at),n=t.filter(s=>!s.saved).slice(
el);Te.value=t.filter(s=>!n.includes(s));let r=await Gs();r?.put(e);for(let s of n)r?.delete(s.text)}import{h as $t}from"../lib/preact.js";function Z(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=1e3&&n<t.length-1;n++)e/=1e3;return`${n===0||e>=100?Math.round(e):e.toFixed(1)} ${t[n]}`}function Ut(e){
return e<1?"less than a second":e<100?`${Math.round(e)} s`:e<6e3?`${Math.round(e/60)} min`:`${Math.round(e/3600)} h`}function X(e,t){if(!e)return"";let n=new Date(
e),r=((t?Date.parse(t):Date.now())-n.getTime())/1e3,s=n.toLocaleString("sv");return r>86400?s:`${s.slice(11)}, ${Ut(Math.max(1,r))} ago`}import{h as A,useEffect as rl,useRef as sl,useState as Bs}from"../lib/preact.js";import{signal as nl}from"../lib/preact.js";function Us(){let[e,t]=location.hash.slice(1).split("?",2);return{page:e||"query",parameters:new URLSearchParams(t)}}
var le=nl(Us());addEventListener("hashchange",()=>le.value=Us());function F(e,t={}){location.hash=Js(e,t)}function hn(e,t={}){history.replaceState(null,"",`#${Js(
e,t)}`)}function Js(e,t){let n=new URLSearchParams(t).toString();return n?`${e}?${n}`:e}var ol=["Cluster","Queries","Backups","Feeds","Adapters","Users"],vr=e=>e instanceof B&&e.class==="denied";function ee(e,t=2){let[n,r]=Bs({}),[s,o]=Bs(""),a=sl(
{started:0,running:0,isDenied:!1}).current,i=async()=>{let c=++a.started;a.running++;let d=await e().then(u=>({value:u,error:void 0}),u=>({error:u}));a.running--,
a.isDenied=vr(d.error),c===a.started&&r(u=>({...u,...d}))};return rl(()=>{i();let c=setInterval(()=>!document.hidden&&!a.isDenied&&a.running===0&&void i(),t*1e3);
return()=>clearInterval(c)},[]),{...n,refusal:s,act:c=>(o(""),c().then(()=>(i(),!0),d=>(o(d.message),!1)))}}function ce({title:e,live:t,children:n}){return A("m\
ain",{class:"cluster"},A("h1",{class:"hidden"},e),A("nav",{class:"views wrap","aria-label":"Operations"},ol.map(r=>A("a",{href:`#${r.toLowerCase()}`,"aria-curre\
nt":le.value.page===r.toLowerCase()?"page":void 0},r==="Cluster"?"Overview":r))),[t.refusal,!vr(t.error)&&t.error?.message].map(r=>r&&A("p",{class:"panel notice\
 error",role:"alert"},r)),vr(t.error)?A("p",{class:"panel notice"},e==="Users"?"Only guardians see the users.":"Only operators see the state of the cluster. Log\
 in as a guardian of namespace 0."):n)}function be({title:e,columns:t,rows:n,empty:r,tools:s,children:o}){return A("section",{class:"panel","aria-label":e},A("d\
iv",{class:"head wrap"},A("h2",null,e),s),n?.length===0&&A("p",{class:"notice dim"},r),n?.[0]&&A("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Lis\
t of ${e}`},A("table",{class:"list"},A("thead",null,A("tr",null,t.map(a=>A("th",null,a)))),A("tbody",null,n.map(a=>A("tr",null,a.map(i=>A("td",null,i))))))),o)}
function De({action:e,fields:t,act:n,change:r}){let s=o=>{n(()=>r(...new FormData(o).values())).then(a=>a&&o.reset())};return A("form",{class:"entry","aria-labe\
l":e,onSubmit:o=>(o.preventDefault(),s(o.currentTarget))},t.map(([o,a])=>{let i={name:o,required:!o.endsWith("?")};return A("label",null,o.replace("?"," (option\
al)"),Array.isArray(a)?A("select",{...i},a.map(l=>A("option",{value:l},l))):o==="Password"?A("input",{...i,type:"password",autocomplete:"new-password"}):A("inpu\
t",{...i,placeholder:a,autocomplete:o==="User"?"username":"off"}))}),A("button",{class:"framed"},e))}var ot=({name:e,effect:t,remove:n})=>A("button",{class:"dan\
ger","aria-label":`Remove ${e}`,onClick:()=>confirm(`Remove ${e}? ${t}`)&&n()},"Remove\u2026");var al=6e4;async function il(){let e=["name","position","error","time","written"].map(r=>`${r}: adapter.${r}`).join(" "),{data:t}=await ge(`{ adapters(func: has\
(adapter.name)) { ${e} }
    refusals(func: has(adapter.refusal), first: 100) { of: adapter.refusal_of text: adapter.refusal } }`),n=(t.refusals??[]).map(({of:r,text:s})=>{let o=JSON.parse(
String(s));return[String(r),o.table,o.key,`${o.by}: ${o.reason}`,X(o.since)]});return{adapters:t.adapters??[],refusals:n}}function ll({error:e,position:t,written:n=""}){
let r=e||t&&!(Date.now()-Date.parse(n)<al)&&"stopped";return r?$t("span",{class:"bad"},r):t?"running":"copying"}function Qs(){let e=ee(il,5),t=e.value?.adapters.
map(n=>[n.name,ll(n),X(n.time),X(n.written),$t("code",null,n.position)]);return $t(ce,{title:"Adapters",live:e},$t(be,{title:"Adapters",columns:["Name","State",
"Last change received","Last write","Position"],rows:t,empty:"No adapter that you may see connects another database. Start one with dragg adapter run."}),t?.[0]&&
$t(be,{title:"Rows that are set aside",columns:["Adapter","Table","Key","Refused by","Since"],rows:e.value.refusals,empty:"None."},$t("p",{class:"notice small d\
im"},"Up to 100 rows. dragg adapter status --json lists all.")))}import{h as f,useState as $l}from"../lib/preact.js";import{h as Ae,useState as cl}from"../lib/preact.js";var dl=["silent","no_leader","move_failed"],Hs=5;function Vs({now:e}){let t=ee(async()=>(await w("/v1/events")).events,5),[n,r]=cl(!1),s=t.value??[];return Ae("\
section",{class:"panel","aria-label":"Events"},Ae("div",{class:"head"},Ae("h2",null,"Recent events"),Ae("span",{class:"fill"}),s.length>Hs&&Ae("button",{onClick:()=>r(
!n)},n?"Show fewer":`Show all ${s.length}`)),t.error&&Ae("p",{class:"notice bad"},t.error.message),Ae("ul",{class:"groups events"},s.slice(0,n?void 0:Hs).map(o=>Ae(
"li",null,Ae("span",{class:"dim"},X(o.time,e)),Ae("span",{class:dl.includes(o.kind)?"bad":""},o.text)))))}import{h as hr,useMemo as ul}from"../lib/preact.js";import{h as Tt,useEffect as eo,useRef as yr}from"../lib/preact.js";import{signal as Ks}from"../lib/preact.js";var Ys="dragg.theme",Zs=matchMedia("(prefers-color-scheme: dark)"),at=Ks(localStorage.getItem(Ys)??"system"),St=Ks(!1);
function Xs(){St.value=at.value==="dark"||at.value==="system"&&Zs.matches,document.documentElement.dataset.theme=St.value?"dark":"light"}at.subscribe(e=>{localStorage.
setItem(Ys,e),Xs()});Zs.addEventListener("change",Xs);var Oe=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function to({title:e,unit:t,colourName:n,times:r,values:s}){let o=yr(null),a=yr(void 0),i=yr([[],[]]);i.current=[r,s.map(c=>isNaN(c)?null:c)],eo(()=>{let c=!0;return import("./charts.js").
then(({createChart:d})=>{!c||!o.current||(a.current=d(o.current,Oe(n),Oe("dim"),Oe("line")),a.current.set(...i.current))}),()=>{c=!1,a.current?.remove(),a.current=
void 0}},[St.value]),eo(()=>a.current?.set(...i.current),[r]);let l=s.slice(-2).findLast(c=>!isNaN(c));return Tt("figure",null,Tt("figcaption",null,Tt("span",{class:"\
dim"},e)," ",Tt("b",null,l===void 0?"\u2013":l<10?l.toFixed(1):Math.round(l))," ",Tt("span",{class:"dim"},t)),Tt("div",{ref:o,"aria-hidden":"true"}))}var pl=[["Queries","a second","n1",e=>e.queries],["99 % of queries take at most","ms","n2",e=>e.p99_ms||NaN],["Changes","a second","n3",e=>e.changes],["Failed r\
equests","a second","n5",e=>e.failures],["Lag","s","n4",e=>e.lag_ms/1e3],["Processor","% of one","n6",e=>e.processors_used*100],["Memory","MB","n7",e=>e.memory_bytes/
1e6]];function wn({live:e,note:t,isZero:n}){let{times:r,points:s}=ul(()=>{let o=new Map(e.value?.points.map(c=>[Date.parse(c.time)/1e3,c])),a=Math.floor((e.value?
Date.parse(e.value.time):Date.now())/1e4)*10,i=Array.from({length:360},(c,d)=>a-3590+10*d),l=i.slice(Math.min(354,i.findIndex(c=>o.has(c))));return{times:l,points:l.
map(c=>o.get(c))}},[e.value]);return hr("section",{class:"panel charts","aria-label":"Charts"},pl.slice(n?5:0).map(([o,a,i,l])=>hr(to,{title:o,unit:a,colourName:i,
times:r,values:s.map(c=>c?l(c):NaN)})),hr("p",{class:e.error?"bad":"small dim"},e.error?.message??t))}import{h as Jt}from"../lib/preact.js";var no=e=>new Intl.ListFormat("en-GB").format(e.map(String));function Bt(e){let t=e.map(r=>r.group).filter(r=>r>0);return`${[
t.length<e.length&&"the Zeros",t.length>0&&`group${t.length>1?"s":""} ${no(t)}`].filter(Boolean).join(" and ")} ${e.length===1&&t.length===1?"has":"have"} no ma\
jority`}var wr=e=>e.replace(/^./,t=>t.toUpperCase());function ml({group:e,voters:t,unresponsive:n}){let r=e===0?"Zero":"Alpha";if(n.length===1)return`${r} ${n[0]}\
 does not respond: start it again with its directory.`;let s=Math.floor(t/2)+1-(t-n.length),o=s===n.length?"them":`at least ${s===1?"one":s} of them`;return`${r}\
s ${no(n)} do not respond: start ${o} again with ${s===1?"its directory":"their directories"}.`}function ro({all:e}){return Jt("div",{class:"strip outage",role:"\
alert"},Jt("p",null,Jt("b",null,wr(Bt(e)),".")," ",e[0].group===0?"No transaction can begin or commit; only best-effort reads may work.":`Writes and strong read\
s of ${e.length===1?"its":"their"} predicates fail.`),Jt("p",null,e.slice(0,3).map(ml).join(" ")," If the nodes run, check the network between them and ",location.
hostname,". Do not remove them or delete their directories. If the directories are lost, use ",Jt("code",null,"dragg recover")," or restore a backup."))}import{h as z,useMemo as wl,useState as yo}from"../lib/preact.js";import{signal as fl}from"../lib/preact.js";var Pe=fl([]),Ne=e=>Pe.value.find(t=>t.group===e);function so(){let e=0,t=!1,n=async()=>{t=!0;let r=await w("/outages",{signal:AbortSignal.timeout(3e4)}).catch(
s=>{s.name==="TimeoutError"&&(Me.value=!1)});t=!1,r?.outages&&JSON.stringify(r.outages)!==JSON.stringify(Pe.value)&&(Pe.value=r.outages)};n(),setInterval(()=>{e++,
!document.hidden&&!t&&(!Me.value||e%3===0)&&n()},1e3)}var xn=e=>[e.leader&&"leads",e.joining?"receiving the data":e.learner&&"learner",e.draining&&"draining"].filter(Boolean).join(", "),kn=e=>e.map(t=>{let n=Ne(t.group);
return n?{...t,leader:!1,unresponsive:t.learner?t.unresponsive:n.unresponsive.includes(t.id)}:t}),ze=e=>e.leader===0||Ne(e.id)!==void 0,xr=()=>w("/v1/nodes"),kr=async()=>(await w(
"/v1/tablets")).tablets;async function oo(){let e=w("/v1/queries").catch(()=>({queries:[]})),[t,n,r,s,o,a,i]=await Promise.all([xr(),w("/v1/groups"),kr(),w("/v1\
/moves"),w("/v1/operations"),w("/v1/rebalance/plan"),w("/v1/topology")]);return{queries:(await e).queries,nodes:t.nodes,groups:n.groups,tablets:r,moves:s.moves,
operations:o.operations,plan:a,sites:i}}var ae=(e,t,n={})=>w(`/v1/${t}`,{method:e,type:"application/json",body:JSON.stringify(n)}),ao=(e,t)=>ae("POST",`nodes/${e}\
/${t?"drain":"undrain"}`),io=(e,t)=>ae("POST",`groups/${e}/leader`,{node:t}),lo=(e,t)=>ae("POST",`tablets/${encodeURIComponent(e.predicate)}/move`,{group:t,namespace:e.
namespace});function co(e,t){let n=`tablets/${encodeURIComponent(e.predicate)}/pin`;return t?ae("PUT",n,{group:e.group,namespace:e.namespace}):ae("DELETE",`${n}\
?namespace=${e.namespace}`)}var uo=e=>ae("POST",`tablets/${encodeURIComponent(e.predicate)}/join`,{namespace:e.namespace}),po=e=>ae("DELETE",`nodes/${e.id}?kind\
=${e.kind}`),mo=e=>ae("DELETE",`moves/${e}`),fo=e=>ae("DELETE",`queries/${e}`),go=()=>ae("POST","rebalance/run"),$n=async(e={})=>await ae("POST","nodes",e);import{computed as gl,signal as bo}from"../lib/preact.js";var Qt=2,$r=1,Nt=bo(void 0),Ue=bo(!1);async function vo(){if(Ue.value=!1,!q.value){Nt.value=void 0;return}let e="{ getCurrentUser { groups { name rules { predic\
ate permission } } } }",{data:t}=await w("/admin",{type:"application/json",body:JSON.stringify({query:e})}),n=t?.getCurrentUser?.groups??[],r=new Map;for(let s of n.
flatMap(o=>o.rules??[]))r.set(s.predicate,(r.get(s.predicate)??0)|s.permission);Ue.value=n.some(s=>s.name==="guardians"),Nt.value=Ue.peek()?void 0:r}function Je(e,t){
return Nt.value?(t===void 0?[...Nt.value.values()]:[Nt.value.get(t)??0,Nt.value.get("dgraph.all")??0]).some(r=>(r&e)!==0):!0}var bl=/^(localhost|.*\.localhost|127\..*|\[::1\])$/.
test(location.hostname),G=gl(()=>Ne(0)?"The cluster cannot be changed until the Zeros have a majority.":q.value?rt.value===""?"Only guardians of namespace 0 can\
 change the cluster.":"":bl||location.protocol==="https:"?"":"Without access control, the cluster can only be changed from the machine of a node.");import{h as Sr,useLayoutEffect as vl,useRef as yl,useState as hl}from"../lib/preact.js";function Ct({label:e,count:t,height:n,header:r,role:s="table",render:o}){
let a=yl(null),[i,l]=hl({top:0,height:600});vl(()=>{let m=()=>a.current&&l({top:a.current.scrollTop,height:a.current.clientHeight}),p=new ResizeObserver(m);return p.
observe(a.current),()=>p.disconnect()},[]);let c=Math.max(0,Math.floor(i.top/n)-10),d=Math.min(t,Math.ceil((i.top+i.height)/n)+10),u=[];for(let m=c;m<d;m++)u.push(
o(m));return Sr("div",{class:"grid",ref:a,role:s,"aria-label":e,"aria-rowcount":s==="table"?t:void 0,tabIndex:0,onScroll:m=>l({top:m.currentTarget.scrollTop,height:m.
currentTarget.clientHeight})},r,Sr("div",{role:"presentation",style:{height:`${c*n}px`}}),u,Sr("div",{role:"presentation",style:{height:`${Math.max(0,t-d)*n}px`}}))}var xl=[["predicate","Tablet"],["group","Group"],["bytes","Size"],["load","Requests a second"]];function ho({state:e,act:t}){let[n,r]=yo(""),[s,o]=yo("bytes"),a=e.
groups.filter(c=>c.id>0),i=wl(()=>e.tablets.filter(d=>d.predicate.toLowerCase().includes(n.toLowerCase())&&!zt(d.predicate)).sort((d,u)=>s==="predicate"?d.predicate.
localeCompare(u.predicate):Number(u[s]??0)-Number(d[s]??0)),[e.tablets,n,s]),l=z("div",{role:"row",class:"header tablet"},xl.map(([c,d])=>z("div",{role:"columnh\
eader",class:c==="bytes"||c==="load"?"number":"","aria-sort":s===c?c==="predicate"?"ascending":"descending":void 0},z("button",{onClick:()=>o(c)},d,s===c&&" \u2193"))));
return z("section",{class:"panel tablets","aria-label":"Tablets"},z("div",{class:"head wrap"},z("h2",null,"Tablets"),z("input",{type:"search","aria-label":"Find\
 a tablet",placeholder:"Find a tablet",value:n,onInput:c=>r(c.currentTarget.value)}),z("span",{class:"dim"},i.length,", without ",e.tablets.filter(c=>zt(c.predicate)).
length," of the system")),z(Ct,{label:"Tablets",count:i.length,height:33,header:l,render:c=>z(kl,{key:i[c].predicate,tablet:i[c],groups:a,act:t})}))}function kl({
tablet:e,groups:t,act:n}){let r=t.some(s=>s.id===e.group&&ze(s));return z("div",{role:"row",class:"tablet"},z("div",{role:"cell"},z("code",null,e.predicate),e.predicate.
includes("@")&&z("button",{"aria-label":`Join ${e.predicate} and the other parts`,disabled:G.value!==""||r,onClick:()=>n(()=>uo(e))},"Join parts")),z("div",{role:"\
cell"},t.length>1&&!e.moving_to?z("select",{"aria-label":`Group of ${e.predicate}`,disabled:G.value!==""||e.pinned_to===e.group||r,value:e.group,onChange:s=>n(()=>lo(
e,Number(s.currentTarget.value)))},t.map(s=>z("option",{disabled:ze(s)},s.id))):e.moving_to&&e.moving_to!==e.group?`${e.group} \u2192 ${e.moving_to}`:e.group,(t.
length>1||e.pinned_to>0)&&z("button",{"aria-label":`${e.pinned_to?"Unpin":"Pin"} ${e.predicate}`,title:e.pinned_to?`Pinned to group ${e.pinned_to}`:"Keep it in \
this group",disabled:G.value!=="",onClick:()=>n(()=>co(e,!e.pinned_to))},e.pinned_to?"Unpin":"Pin")),z("div",{role:"cell",class:"number"},e.bytes===null?"unknow\
n":Z(e.bytes)),z("div",{role:"cell",class:"number"},e.load?.toFixed(1)))}var Sn=(e="",t="")=>w(`/v1/measurements?${new URLSearchParams({kind:e,node:t})}`),Tn=(e,t)=>e?.nodes.find(n=>n.kind===t.kind&&n.id===t.id);function wo(){let e=ee(oo),t=ee(Sn,5),{act:n}=e,r=e.error||Ne(0)?void 0:e.value;return f(ce,{title:"Cluster",live:e},G.value&&f("p",{class:"panel notice dim"},G.
value),r&&f(Sl,{state:r,measured:t.value,act:n}),!r&&(e.error||Ne(0))&&t.value&&f(Tl,{measured:t.value}),f(Vs,{now:t.value?.time}),f(wn,{live:t,note:"Up to the \
last hour of the whole cluster. Lag, processor and memory are those of the node with the highest value."}),r&&r.queries.length>0&&f(El,{queries:r.queries,act:n}),
r&&r.sites.topology.sites?.length?f(Rl,{sites:r.sites}):null,r&&f(ho,{state:r,act:n}))}function Sl({state:e,measured:t,act:n}){let{groups:r,moves:s,operations:o,
plan:a}=e,i=kn(e.nodes),l=Pe.value.length>0,c=i.filter(p=>p.unresponsive).length,d=o.filter(p=>p.kind==="drain"&&p.state==="running"),u=o.filter(p=>p.kind==="jo\
in"),m=r.length>2?[...a.notes,...a.waiting]:[];return f("section",{class:"panel","aria-label":"Groups"},f("div",{class:"head wrap"},f("h2",null,c===0?"All nodes\
 respond":f("span",{class:"bad"},l&&`${wr(Bt(Pe.value))}: `,c," of ",i.length," nodes ",c===1?"does":"do"," not respond")),f("span",{class:"fill"}),!l&&f(Pl,null),
!l&&i.length>2&&a.moves.length>0&&f("span",{class:"row"},f("span",{class:"dim",title:a.moves.map(p=>`${p.predicate}: ${p.reason}`).join(`
`)},"Planned moves:"," ",a.moves.map(p=>`${p.predicate} \u2192 group ${p.to}`).slice(0,2).join(", "),a.moves.length>2&&" \u2026"),f("button",{class:"framed",disabled:a.
blocked.length>0||G.value!=="",title:a.blocked.join(`
`),onClick:()=>n(()=>go())},"Rebalance"))),f("ul",{class:"groups"},r.map(p=>f(Cl,{key:p.id,group:p,nodes:i.filter(S=>S.group===p.id),isOnly:r.length<=2,measured:t,
act:n})),s.map(p=>f("li",{class:"row",key:p.id},f("code",null,p.predicate)," ",p.from===p.to?`is joined with its next part in group ${p.to}`:`moves from group ${p.
from} to ${p.to}`,p.step&&`: ${p.step}, ${Z(p.bytes)}`,f("button",{disabled:G.value!=="",onClick:()=>n(()=>mo(p.id))},"Cancel"))),d.map(p=>f("li",{class:"row",key:p.
id},"Node ",p.node," is being drained. ",p.reason)),u.map(p=>f("li",{class:"row",key:p.id},f("code",null,p.predicate)," is being joined: ",p.reason)),m.map(p=>f(
"li",{class:"row small dim",key:p},"Rebalancing: ",p))))}function Tl({measured:e}){let t=e.nodes.map(n=>[f("a",{class:"button",href:`#node?kind=${n.kind}&id=${n.
id}`},n.kind," ",n.id),n.version,f("span",{class:Date.parse(e.time)-Date.parse(n.reported_at)>15e3?"bad":""},X(n.reported_at,e.time))]);return f(be,{title:"Node\
s",columns:["Node","Version","Last report"],rows:t,empty:"No node has reported."})}function Nl({tablets:e,bytes:t,unknown_sizes:n=0}){return n===0?Z(t):n===e||t===
0?"size unknown":`at least ${Z(t)}`}function Cl({group:e,nodes:t,isOnly:n,measured:r,act:s}){return f("li",{class:"group"},f("b",null,e.id===0?"Zeros":`Group ${e.
id}`,ze(e)&&f("span",{class:"bad"}," has no ",Ne(e.id)?"majority":"leader")),f("ul",null,t.map(o=>f(Ol,{key:o.address,node:o,measured:r,canDrain:o.kind==="alpha"&&
(o.draining||!ze(e))&&!(n&&t.length===1),canLead:t.length>1&&o.kind==="alpha"&&!ze(e),canReplace:!ze(e),act:s}))),e.id>0&&f("span",{class:"dim"},e.tablets," ",e.
tablets===1?"tablet":"tablets",", ",Nl(e)))}function Ol({node:e,canDrain:t,canLead:n,canReplace:r,measured:s,act:o}){let a=`#node?kind=${e.kind}&id=${e.id}`,i=Tn(
s,e);return f("li",{class:"row wrap"},f("i",{class:`dot ${e.unresponsive?"off":""}`}),f("a",{class:"button",href:a},e.kind," ",e.id),f("span",{class:"dim"},xn(e)),
e.unresponsive&&f("span",{class:"bad"},"does not respond",i&&`; last report ${X(i.reported_at,s.time)}`),f("span",{class:"small dim"},e.address,", ",e.version??
"version unknown"),n&&!e.leader&&!e.learner&&!e.unresponsive&&f("button",{disabled:G.value!=="",onClick:()=>o(()=>io(e.group,e.id))},"Let lead"),r&&e.unresponsive&&
f("a",{class:"button",href:a},"Replace\u2026"),t&&(!e.unresponsive||e.draining)&&f("button",{disabled:G.value!=="",onClick:()=>o(()=>ao(e.id,!e.draining))},e.draining?
"End draining":"Drain"))}function Pl(){let[e,t]=$l("");return e===""?f("button",{class:"framed",onClick:()=>{$n().then(n=>t(`${n.command}
# ${n.note}`),n=>t(n.message))}},"Add a node\u2026"):f("code",{class:"command"},e)}function El({queries:e,act:t}){return f("section",{class:"panel","aria-label":"\
Running queries"},f("div",{class:"head"},f("h2",null,"Running queries")),f("ul",{class:"groups"},e.map(n=>f("li",{class:"row",key:n.id},f("code",{class:"cut",title:n.
text},n.text.replace(/\s+/g," ")),f("span",{class:"fill"}),f("span",{class:"dim"},n.user," ",(n.age_ms/1e3).toFixed(1)," s, ",Z(n.memory_bytes)),f("button",{class:"\
danger",onClick:()=>t(()=>fo(n.id))},"Cancel")))))}function Rl({sites:e}){return f("section",{class:"panel","aria-label":"Sites"},f("div",{class:"head"},f("h2",
null,"Sites")),f("ul",{class:"groups"},e.topology.sites.filter(t=>!t.removed).map(t=>{let n=e.progress?.find(s=>s.site===t.name),r=n?.received?Math.max(0,Math.round(
(Date.now()-Date.parse(n.received))/1e3)):void 0;return f("li",{class:"row",key:t.id},f("i",{class:`dot ${n?.error?"off":""}`}),f("b",null,t.name),f("span",{class:"\
dim"},t.name===e.site?"this cluster":`${n?.merged.toLocaleString("en")??0} values and edges merged`,r!==void 0&&`, ${r} s behind`,t.leaving&&", leaving"),n?.error&&
f("span",{class:"bad"},n.error))})))}import{h as U,useEffect as Bl,useState as Ko}from"../lib/preact.js";import{h as C,useEffect as ko,useRef as $o,useState as Be}from"../lib/preact.js";function it(e,t,n="text/plain"){let r=document.createElement("a");r.href=URL.createObjectURL(t instanceof Blob?t:new Blob([t],{type:n})),r.download=e,r.click(),
setTimeout(()=>URL.revokeObjectURL(r.href),1e4)}var xo=2e8;function So(e,t,n,r){let s=new Worker("/ui/dist/importer.js",{type:"module"}),o={kind:"start",file:e,...t,isDryRun:n,headers:bn()};return s.onmessage=
({data:a})=>r(a),s.postMessage(o),()=>s.terminate()}function To(){let[e,t]=Be(),[n,r]=Be(!1),[s,o]=Be(),a=$o(null);return Je(Qt)?e&&s?C(Ml,{file:e,choices:s,again:()=>(o(
void 0),t(void 0))}):C("div",{class:`import ${n?"over":""}`,onDragOver:i=>(i.preventDefault(),r(!0)),onDragLeave:()=>r(!1),onDrop:i=>(i.preventDefault(),r(!1),t(
i.dataTransfer?.files[0]))},C("p",null,"Drop a file here: CSV, Excel, Parquet, JSON, RDF or GraphML, also compressed or in a ZIP archive."),C("button",{class:"f\
ramed",onClick:()=>a.current?.click()},"Choose a file"),C("input",{ref:a,type:"file",hidden:!0,"aria-label":"File",onChange:i=>t(i.currentTarget.files?.[0])}),e&&
e.size>xo&&C("p",null,"This file has ",Z(e.size),". Load it with the command, which is faster: ",C("code",null,"dragg live -f ",e.name)),e&&e.size<=xo&&C(Ll,{file:e,
start:o})):C("p",{class:"import dim"},"You may read data, but not change it.")}function Ll({file:e,start:t}){let[n,r]=Be(),[s,o]=Be(""),[a,i]=Be(),l=a?.file===e?
a.column:"";ko(()=>(r(void 0),So(e,{type:"",edgeColumn:l},!0,r)),[e,l]);let c=n?.plan,[d="",...u]=c?.file.split(`
`)??[],m=u.length===0&&d.startsWith(`${e.name}: `),p=l||/--edge-column (.+?) names each edge/.exec(c?.notes?.join(`
`)??"")?.[1];return C("div",{class:"chosen"},C("h2",null,e.name,", ",Z(e.size)),n?.error&&C("p",{class:"bad"},n.error),!c&&!n?.error&&C("p",{role:"status"},"Che\
cking the file\u2026"),c&&C("p",null,c.records.toLocaleString("en")," records",m&&`, ${d.slice(e.name.length+2)}`,"."),c&&!m&&[d,...u].map(S=>C("p",null,S)),c?.
predicates&&C("p",{class:"dim"},"New predicates. Their types follow from all values; define them in Schema to choose others."),c?.predicates&&C("pre",{class:"mo\
no",tabIndex:0,"aria-label":"New predicates"},c.predicates.join(`
`)),c?.notes?.map(S=>C("p",{class:"warn"},S)),c?.notes?.some(S=>S.includes(" --"))&&C("p",{class:"dim"},"The flags are those of ",C("code",null,"dragg live -f ",
e.name),"."),p&&C("label",{class:"row"},C("input",{type:"checkbox",checked:l!=="",onChange:()=>i({file:e,column:l?"":p})}),"Name each edge by its ",p),u.length===
0&&c?.file.includes(": table ")&&C("label",{class:"row"},"Type of the new nodes ",C("input",{value:s,onInput:S=>o(S.currentTarget.value)})),c&&C("button",{class:"\
run",onClick:()=>t({type:u.length===0?s:"",edgeColumn:l})},"Import"))}function Ml({file:e,choices:t,again:n}){let[r,s]=Be(),[o,a]=Be(!1),i=$o(Date.now()).current,
l=o||r?.isDone===!0;ko(()=>l?void $e():So(e,t,!1,s),[l]);let{facts:c=0,skipped:d=[],notes:u=[],error:m="",counts:p,plan:S}=r??{},$=(Date.now()-i)/1e3,L=p&&S?.records?
(p.loaded+p.skipped)/S.records:0,v=P=>P.toLocaleString("en");return C("div",{class:"import"},C("h2",null,e.name),C("progress",{"aria-label":`Import of ${e.name}`,
value:L}),C("p",{role:"status"},v(c)," ",l?`facts imported in ${$.toFixed(1)} s`:`facts, ${v(Math.round(c/$))} a second`,!l&&L>.05&&`, ${Ut($*(1-L)/L)} left`,".",
o&&" Stopped; the server may have stored some more.",r?.isDone&&!m&&p&&` ${v(p.records)} records read = ${v(p.loaded)} loaded + ${v(p.skipped)} skipped.`),m&&C(
"p",{class:"bad"},m),u.map(P=>C("p",{class:"warn"},P)),d.length>0&&C("p",{class:"warn"},d.length," skipped. The first: ",d[0].reason," ",C("button",{onClick:()=>it(
"skipped.txt",d.map(P=>`# ${P.reason}
${P.text}
`).join(""))},"Save them")),C("div",{class:"row"},!l&&C("button",{onClick:()=>a(!0)},"Stop"),l&&C("button",{class:"framed",onClick:n},"Import another file")))}import{h as T,useEffect as Gl,useState as Zt}from"../lib/preact.js";var Al=e=>typeof e=="object"&&e!==null&&!Array.isArray(e),lt=e=>typeof e=="number"||typeof e=="bigint"||e instanceof Number;function Qe(e){let t=Array.isArray(e)?
e:[e];return t.every(n=>Al(n)&&!("coordinates"in n))?t:[]}function Tr(e){let t=new Map,n=(r,s)=>{for(let[o,a]of Object.entries(r)){let i=a===null?[]:Qe(a);if(i.
length===0)continue;let l=[...s,o];if(t.set(JSON.stringify(l),l),l.length<20)for(let c of i)n(c,l)}};return n(e,[]),[...t.values()].sort((r,s)=>r.length-s.length)}
function No(e){let t=Tr(e);return t.find(n=>Co(e,n).reduce((r,s)=>r+s.nodes.length,0)>1)??t[0]??[]}function Co(e,t){let n=[{parent:void 0,nodes:[e]}];for(let r of t)
n=n.flatMap(({nodes:s})=>s.map(o=>({parent:o,nodes:o[r]==null?[]:Qe(o[r])})));return n}function Oo(e,t,n,r){let s=Co(e,t),o=new Set;for(let c of s.flatMap(d=>d.
nodes))for(let d of Object.keys(c))(d!=="uid"||n)&&o.add(d);let a=[...o],i=t.length>1&&s.filter(c=>c.nodes.length>0).length>1,l=s.flatMap(({parent:c,nodes:d})=>d.
map(u=>[...i?[r(c)]:[],...a.map(m=>Po(u[m],n))]));return Nr(i?[t.at(-2),...a]:a,l)}function Nr(e,t){return{columns:e.map((n,r)=>({name:n,isNumber:t.some(s=>s[r]!=
null)&&t.every(s=>s[r]==null||lt(s[r]))})),rows:t}}function Po(e,t){if(e==null||lt(e)||typeof e=="boolean")return e;let r=Qe(e).map(s=>{let o=Object.keys(s).filter(
(l,c,d)=>l!=="uid"||t||d.length===1),[a,...i]=o.map(l=>Po(s[l],t));return i.length>0?`${Q(a)} (${i.map(Q).join("; ")})`:a});return r.length>0?r.length===1?r[0]:
r.map(Q).join(", "):Array.isArray(e)?e.map(Q).join(", "):Q(e)}function Q(e){return e==null?"":typeof e=="object"&&!lt(e)?JSON.stringify(e):String(e).replace(/^(\d{4}-\d\d-\d\d)T00:00:00Z$/,
"$1")}function Eo(e,t,n){let r=(s,o)=>{if(s==null||o==null)return s==null?o==null?0:1:-1;let a=lt(s)&&lt(o)?+(s>o)-+(s<o):String(s).localeCompare(String(o),void 0,
{numeric:!0});return n?-a:a};return[...e].sort((s,o)=>r(s[t],o[t]))}function Cr(e){let t=n=>{let r=typeof n=="string"&&/^(\s*[-=+@＝＋－＠]|[\t\r])/.test(n)?
`'${n}`:Q(n);return/[",;\t\r\n]/.test(r)?`"${r.replaceAll('"','""')}"`:r};return[e.columns.map(n=>n.name),...e.rows].map(n=>n.map(t).join(",")).join(`
`)}function Ht(e){let t=n=>typeof n=="number"||typeof n=="bigint"||n instanceof Number;return Object.fromEntries(e.filter(([,n])=>t(n)).map(([n,r])=>[n,Number(r)]))}
var Ro=e=>[...new Set([...e.nodes.values()].flatMap(t=>Object.keys(t.numbers??{})))].sort();function Lo(e,t){let n=[...e.nodes.values()].filter(i=>i.numbers&&Object.
hasOwn(i.numbers,t)),r=n.map(i=>i.numbers[t]),[s,o]=[Math.min(...r),Math.max(...r)],a=new Map([...e.nodes.keys()].map(i=>[i,0]));for(let[i,l]of n.entries())a.set(
l.uid,o>s?(r[i]-s)/(o-s):1);return a}function Nn(e){if(!(typeof e!="object"||e===null||Array.isArray(e)||lt(e)))return"$type"in e?e:{$type:"map",value:e}}function Ao({columns:e,rows:t}){let n=r=>{let s=Nn(
r);return s&&"value"in s&&s.$type!=="map"?s.value:s||Array.isArray(r)?ct(r):r};return Nr(e,t.map(r=>r.map(n)))}function ct(e){if(typeof e=="string")return`'${e.
replace(/['\\]/g,"\\$&")}'`;if(Array.isArray(e))return`[${e.map(ct).join(", ")}]`;let t=Nn(e);switch(t?.$type){case void 0:return String(e);case"map":return Or(
t.value);case"node":return`(${Mo(t.labels,t.properties)})`;case"relationship":return`[${Mo([t.type],t.properties)}]`;case"path":{let n=(r,s)=>r?r.start===s?`-${ct(
r)}->`:`<-${ct(r)}-`:"";return t.nodes.map((r,s)=>ct(r)+n(t.relationships[s],r.id)).join("")}case"point":return`point(${Or({...t,$type:void 0})})`;case"float":return t.
value;default:return`${t.$type}(${ct(t.value)})`}}function Or(e){return`{${Object.entries(e).flatMap(([n,r])=>r===void 0?[]:[`${nt(n)}: ${ct(r)}`]).join(", ")}}`}
function Mo(e,t){return`${e.map(n=>`:${nt(n)}`).join("")} ${Object.keys(t).length>0?Or(t):""}`.trim()}function jo({columns:e,rows:t},n){let r=new Map,s=new Map,
o=a=>{if(Array.isArray(a))return a.forEach(o);let i=Nn(a);if(i?.$type==="map"&&o(Object.values(i.value)),i?.$type==="path"&&o([i.nodes,i.relationships]),i?.$type===
"node"){let l=i.id,c=Ht(Object.entries(i.properties));r.set(l,{uid:l,label:n({...i.properties,uid:l}),type:i.labels[0]??"",edge:"",numbers:c})}if(i?.$type==="re\
lationship"){let{start:l,end:c,type:d}=i;for(let u of[l,c])r.has(u)||r.set(u,{uid:u,label:u,type:"",edge:""});l!==c&&s.set(`${l} ${d} ${c}`,{from:l,to:c,name:d})}};
o(t);for(let a of t){let i=a.map(Nn).find(l=>l?.$type==="node");i&&Object.assign(r.get(i.id).numbers,Ht(a.map((l,c)=>[e[c],l])))}return{nodes:r,edges:s}}var Vt={nodes:new Map,edges:new Map},Ee=e=>e.type||e.edge||"node";function Cn(e,t,n){return t.startsWith("~")?{from:n,to:e,name:t.slice(1)}:{from:e,to:n,name:t}}
function Pr(e,t,n){let r=new Map(e.nodes),s=new Map(e.edges);for(let a of t){let i=r.get(a.uid),l=a.label!==a.uid?a.label:i?.label??a.label;r.set(a.uid,{...i,...a,
label:l,type:a.type||(i?.type??""),edge:i?.edge||a.edge})}let o=new Map;for(let a of s.values())o.set(`${a.from} ${a.to}`,a);for(let a of n){let i=o.get(`${a.to}\
 ${a.from}`);i&&i.name!==a.name||a.from===a.to||(s.set(`${a.from} ${a.name} ${a.to}`,a),o.set(`${a.from} ${a.to}`,a))}return{nodes:r,edges:s}}function jl(e,t){let n=new Map,
r=[],s=(o,a)=>{let i=String(o.uid??"");if(i){let l=t(o),c=n.get(i),d=o["dgraph.type"]?.[0]??"";n.set(i,{uid:i,label:l===i&&c?c.label:l,type:d||(c?.type??""),edge:c?.
edge||a,numbers:{...c?.numbers,...Ht(Object.entries(o))}})}for(let[l,c]of Object.entries(o))for(let d of c===null?[]:Qe(c))s(d,l.replace(/^~/,"")),i&&d.uid&&r.push(
Cn(i,l,String(d.uid)))};for(let[o,a]of Object.entries(e))for(let i of Qe(a))s(i,o);return Pr(Vt,[...n.values()],r)}var On=(e,t)=>e?.rows?jo(e.rows,t):jl(e?.data??
{},t);function _o(e,t){return{nodes:new Map([...e.nodes].filter(([n])=>n!==t)),edges:new Map([...e.edges].filter(([,n])=>n.from!==t&&n.to!==t))}}function Io(e,t,n){
let r=new Map;for(let{from:i,to:l}of e.edges.values())for(let c of[i,l])r.set(c,(r.get(c)??0)+1);let s=[...e.nodes.values()].sort((i,l)=>(r.get(l.uid)??0)-(r.get(
i.uid)??0)).slice(0,t),o=new Map(s.map(i=>[i.uid,i])),a=[...e.edges].filter(([,i])=>o.has(i.from)&&o.has(i.to)).slice(0,n);return{nodes:o,edges:new Map(a)}}function Pn(e){
let t=new Map;for(let n of e.nodes.values())t.set(Ee(n),(t.get(Ee(n))??0)+1);return[...t].sort((n,r)=>r[1]-n[1])}var Er=25,Kt=()=>`uid dgraph.type ${Ge.value.slice(0,3).map((e,t)=>`label${t}: ${kt(e)}`).join(" ")}`;function dt(e,t=""){let n=e.label0??e.label1??e.label2??Se(
e);return{uid:String(e.uid),label:String(Array.isArray(n)?n[0]:n),type:fr(e),edge:t.replace(/^~/,"")}}function Rr(e){return e.filter(t=>t.type==="uid").flatMap(
t=>t.reverse?[t.predicate,`~${t.predicate}`]:[t.predicate])}async function Lr(e){let t=N.value.predicates.filter(l=>l.type!=="password"),n=t.filter(l=>l.type!==
"uid").map(l=>`${R(l.predicate)}${l.lang?"@*":""}`),r=Rr(t),s=r.map((l,c)=>`e${c}: count(${R(l)})`),[o]=await Wt(`{ node(func: uid(${e})) { uid dgraph.type ${[...n,
...s].join(`
`)} } }`),a=o??{uid:e},i=l=>l!=="uid"&&l!=="dgraph.type"&&!/^e\d+$/.test(l);return{node:{...dt(a),label:mr(a).label},types:a["dgraph.type"]??[],values:Object.entries(
a).filter(([l])=>i(l)),edges:r.flatMap((l,c)=>Number(a[`e${c}`]??0)>0?[[l,Number(a[`e${c}`])]]:[])}}async function Fo(e,t,n=0){if(t.length===0)return{nodes:[],edges:[]};
let r=t.map((a,i)=>`e${i}: ${R(a)} (first: ${Er}, offset: ${n}) { ${Kt()} }`),[s]=await Wt(`{ node(func: uid(${e})) { ${r.join(`
`)} } }`),o=t.flatMap((a,i)=>[s?.[`e${i}`]??[]].flat().map(l=>({name:a,node:l})));return{nodes:o.map(({name:a,node:i})=>dt(i,a)),edges:o.map(({name:a,node:i})=>Cn(
e,a,String(i.uid)))}}async function En(e){return(await Wt(`{ nodes(func: uid(${e.join(", ")})) { ${Kt()} } }`)).map(n=>dt(n))}var _l=200,Do=12;function qo(e,t,n,r){
let s=Rr(N.value.predicates).map(R).join(`
    `);return`{
  path as shortest(from: ${e}, to: ${t}, numpaths: ${n}, depth: ${r}) {
    ${s}
  }
  nodes(func: uid(path)) { ${We()} }
}`}async function Go(e,t){let n=(await ge(qo(e,t,1,Do))).data._path_?.[0],r=Number(n?._weight_??Do),s=qo(e,t,_l,r);if(!n)return{nodes:[],edges:[],text:s};let o=((await ge(
s)).data._path_??[]).flatMap(Il),a=[...new Set(o.flatMap(i=>[i.from,i.to]))];return{nodes:await En(a),edges:o,text:s}}function Il(e){let t=[];for(let n=e;n;){let r=Object.
entries(n).find(([,s])=>typeof s=="object"&&s!==null);if(!r)break;t.push(Cn(String(n.uid),r[0],String(r[1].uid))),n=r[1]}return t}async function Wo(){let e=N.value.
types.map(r=>r.name);if(e.length===0)return[];let{data:t}=await ge(`{ ${e.map((r,s)=>`t${s}(func: type(${R(r)})) { count(uid) }`).join(`
`)} }`);return e.map((r,s)=>[r,Number(t[`t${s}`]?.[0]?.count??0)]).filter(([,r])=>r>0).sort((r,s)=>s[1]-r[1])}async function zo(e){let t=Rr(N.value.predicates).
slice(0,20),n=t.map((a,i)=>`c${i} as count(${R(a)})`).join(`
`),r=t.map((a,i)=>`c${i}`).join(" + "),s=t.length>0?"orderdesc: val(n), ":"";return(await Wt(`{
  ${t.length>0?`var(func: type(${R(e)})) { ${n} n as math(${r}) }`:""}
  nodes(func: ${t.length>0?"uid(n)":`type(${R(e)})`}, ${s}first: 12) { ${Kt()} }
}`)).map(a=>({uid:String(a.uid),label:dt(a).label,type:e}))}var Uo=e=>({uid:"_:new",startTs:0,types:e?[e]:[],values:{},edges:{}}),Ot=e=>e.replace(/@[\w-]*$/,""),Dl=200;async function Yt(e){let t=N.value.predicates.filter(
a=>a.type!=="password"),n=t.map((a,i)=>a.type==="uid"?`e${i}: ${R(a.predicate)} (first: ${Dl}) { ${Kt()} }`:R(a.predicate)+(a.lang?"@*":"")),{data:r,extensions:s}=await w(
"/query",{type:"application/dql",body:`${Gt} { node(func: uid(${e})) { dgraph.type ${n.join(`
`)} } }`}),o={uid:e,startTs:s.txn.start_ts,types:[],values:{},edges:{}};for(let[a,i]of Object.entries(r.node[0]??{})){let l=/^e(\d+)$/.exec(a);a==="dgraph.type"?
o.types=i:l?o.edges[t[Number(l[1])].predicate]=[i].flat().map(c=>({uid:String(c.uid),label:dt(c).label,type:dt(c).type})):o.values[a]=[i].flat().map(c=>typeof c==
"object"?JSON.stringify(c):String(c))}return o}function Jo(e){let t=new Set([...Object.keys(e.values).map(Ot),...Object.keys(e.edges)]);for(let n of N.value.types)
if(e.types.includes(n.name))for(let{name:r}of n.fields)t.add(r);return[...t].flatMap(n=>V.value.get(n)??[]).sort((n,r)=>+(n.type==="uid")-+(r.type==="uid"))}function Ar(e,t){
let n=t.uid.startsWith("_:")?t.uid:`<${t.uid}>`,r=[],s=[];for(let o of new Set([...Object.keys(e.values),...Object.keys(t.values)])){let[a,i]=[e.values[o]??[],(t.
values[o]??[]).filter(u=>u!=="")],l=Ot(o),c=o.slice(l.length),d=V.value.get(l)?.list;if(d)for(let u of a)i.includes(u)||r.push(`${n} <${l}> ${JSON.stringify(u)}\
 .`);!d&&a.length>0&&i.length===0&&r.push(`${n} <${o}> * .`);for(let u of i)a.includes(u)||s.push(`${n} <${l}> ${JSON.stringify(u)}${c} .`)}for(let o of new Set(
[...Object.keys(e.edges),...Object.keys(t.edges)])){let[a,i]=[e.edges[o]??[],t.edges[o]??[]].map(l=>l.map(c=>c.uid));for(let l of a)i.includes(l)||r.push(`${n} \
<${o}> <${l}> .`);for(let l of i)a.includes(l)||s.push(`${n} <${o}> <${l}> .`)}for(let o of t.types)(!e.types.includes(o)||t.uid.startsWith("_:"))&&s.push(`${n}\
 <dgraph.type> ${JSON.stringify(o)} .`);for(let o of e.types)t.types.includes(o)||r.push(`${n} <dgraph.type> ${JSON.stringify(o)} .`);return{remove:r,set:s}}function Bo(e,t,n){
let r={...n,values:{},edges:{},types:Mr(!0,String,e.types,t.types,n.types)};for(let s of Object.keys({...n.values,...t.values})){let o=V.value.get(Ot(s))?.list===
!0;r.values[s]=Mr(o,String,e.values[s],t.values[s],n.values[s])}for(let s of Object.keys({...n.edges,...t.edges})){let o=V.value.get(s)?.list===!0;r.edges[s]=Mr(
o,a=>a.uid,e.edges[s],t.edges[s],n.edges[s])}return r}function Mr(e,t,n=[],r=[],s=[]){let[o,a]=[new Set(n.map(t)),new Set(r.map(t))],i=r.filter(d=>!o.has(t(d)));
if(!e&&i.length>0)return i;let l=new Set(i.map(t));return[...s.filter(d=>!l.has(t(d))&&(a.has(t(d))||!o.has(t(d)))),...i]}async function Qo(e,t){let{remove:n,set:r}=Ar(
e,t),s=e.startTs>0?`&startTs=${e.startTs}`:"",{data:o}=await w(`/mutate?commitNow=true${s}`,{type:"application/rdf",body:`{ delete {
${n.join(`
`)}
} set {
${r.join(`
`)}
} }`});return o.uids.new??t.uid}async function Ho(e){let t=[...Object.keys(e.values).map(Ot),...Object.keys(e.edges),"dgraph.type"].map(n=>`<${e.uid}> <${n}> * \
.`);await w("/mutate?commitNow=true",{type:"application/rdf",body:`{ delete {
${[...new Set(t)].join(`
`)}
} }`})}import{h as ut,useEffect as ql,useId as Fl,useState as jr}from"../lib/preact.js";function Pt({label:e,choose:t}){let n=Fl(),[r,s]=jr(""),[o,a]=jr(),[i,l]=jr(0);ql(()=>{if(r.trim()===""){a(void 0);return}let u=new AbortController,m=setTimeout(
()=>{vn(r,10,u.signal).then(p=>{u.signal.aborted||(a(p),l(0))},()=>{})},60);return()=>{clearTimeout(m),u.abort()}},[r]);let c=u=>{u&&(s(""),t(u))},d=u=>{let m=o?.
length??0;if(u.key==="ArrowDown"||u.key==="ArrowUp")l((i+(u.key==="ArrowDown"?1:-1)+m)%Math.max(1,m));else if(u.key==="Enter")c(o?.[i]);else if(u.key==="Escape")
s("");else return;u.preventDefault()};return ut("div",{class:"search"},ut("input",{type:"text",role:"combobox","aria-label":e,placeholder:`${e}\u2026`,"aria-exp\
anded":o!==void 0,"aria-controls":n,"aria-activedescendant":o?.length?`${n}-${i}`:void 0,value:r,onInput:u=>s(u.currentTarget.value),onKeyDown:d}),ut("ul",{id:n,
role:"listbox","aria-label":"Nodes",hidden:o===void 0},o?.map((u,m)=>ut("li",{id:`${n}-${m}`,role:"option","aria-selected":m===i,onClick:()=>c(u)},ut("span",{class:"\
cut"},u.label)," ",ut("span",{class:"dim"},u.type||u.uid))),o?.length===0&&ut("li",{role:"option","aria-selected":"false",class:"dim"},"No name contains \u201C",
r,"\u201D")))}function Vo({initial:e,saved:t,deleted:n}){let[r,s]=Zt(e),[o,a]=Zt(e),[i,l]=Zt({}),[c,d]=Zt(""),[u,m]=Zt([]);Gl(()=>{s(e),a(e),l({})},[e]);let{remove:p,set:S}=Ar(
r,o),$=new Set([...p,...S].map(g=>g.split(" ")[1])).size,L=[...new Set([...Jo(o),...N.value.predicates.filter(g=>u.includes(g.predicate))])],v=N.value.predicates.
filter(g=>!L.includes(g)&&g.type!=="password"),P=async()=>{d("");try{let g=await Qo(r,o);l({}),t(g)}catch(g){if(!(g instanceof B&&["aborted","conflict"].includes(
g.class))||o.uid==="_:new"){d(g.message);return}let D=await Yt(o.uid),Xn=Object.keys({...r.values,...D.values}).filter(ne=>String(r.values[ne])!==String(D.values[ne]));
l(Object.fromEntries(Xn.map(ne=>[ne,D.values[ne]??[]]))),s(D),a(Bo(r,o,D)),d("Someone else has changed this node. Check the marked values, and save again.")}},H=(g,E)=>a(
{...o,values:{...o.values,[g]:E}}),Ze=(g,E)=>a({...o,edges:{...o.edges,[g]:E}}),x=()=>{Ho(r).then(n,g=>d(g.message))};return T("form",{class:"node-form",onSubmit:g=>(g.
preventDefault(),void P())},T("div",{class:"scroll fields"},T("label",null,T("span",null,"type"),T("input",{value:o.types.join(" "),list:"types",onChange:g=>a({
...o,types:g.currentTarget.value.split(/\s+/).filter(Boolean)})})),T("datalist",{id:"types"},N.value.types.map(g=>T("option",null,g.name))),L.map(g=>g.type==="u\
id"?T(Jl,{key:g.predicate,name:g.predicate,nodes:o.edges[g.predicate]??[],isList:g.list===!0,change:E=>Ze(g.predicate,E)}):Wl(g,o).map(E=>T(zl,{key:E,field:E,predicate:g,
values:o.values[E]??[],theirs:i[E],change:D=>H(E,D)}))),v.length>0&&T("select",{"aria-label":"Add a field",value:"",onChange:g=>m([...u,g.currentTarget.value])},
T("option",{value:""},"Add a field\u2026"),v.map(g=>T("option",null,g.predicate)))),c&&T("p",{class:"notice bad",role:"alert"},c),T("div",{class:"bar"},T("butto\
n",{class:"run",disabled:$===0},"Save",$>0&&` ${$} ${$===1?"change":"changes"}`),T("button",{type:"button",disabled:$===0,onClick:()=>a(r)},"Undo"),T("span",{class:"\
fill"}),o.uid!=="_:new"&&T("button",{type:"button",class:"danger",onClick:()=>confirm(`Delete all values and edges of ${o.uid}?`)&&x()},"Delete\u2026")))}function Wl(e,t){
let n=Object.keys(t.values).filter(r=>Ot(r)===e.predicate);return n.length>0?n:[e.lang?`${e.predicate}@en`:e.predicate]}function zl({field:e,predicate:t,values:n,
theirs:r,change:s}){let o=!Je(Qt,t.predicate),a=o?`You may read ${t.predicate}, but not change it.`:void 0,i=(d,u)=>T(Ul,{label:u,type:t.type,isFixed:o,value:n[d]??
"",change:m=>s(Object.assign([...n],{[d]:m}))}),l=T("span",null,e," ",T("i",{class:"small dim"},t.type)),c=r&&T("em",{class:"warn"},"Now: ",r.join(", ")||"delet\
ed");return t.list?T("div",{class:"edges",role:"group","aria-label":e,title:a},l,T("ul",null,[...n,""].map((d,u)=>T("li",{key:u},i(u,u<n.length?`${e} ${u+1}`:`A\
dd to ${e}`)))),c):T("label",{title:a},l,i(0),c)}function Ul({label:e,type:t,isFixed:n,value:r,change:s}){return t==="bool"?T("select",{disabled:n,value:r,onChange:o=>s(
o.currentTarget.value)},T("option",{value:""},"\u2013"),T("option",null,"true"),T("option",null,"false")):t==="string"||t==="default"?T("textarea",{"aria-label":e,
disabled:n,rows:Math.min(6,r.split(`
`).length),value:r,onInput:o=>s(o.currentTarget.value)}):T("input",{"aria-label":e,disabled:n,value:Q(r),inputMode:["int","float","bigfloat"].includes(t)?"decim\
al":void 0,onInput:o=>s(o.currentTarget.value)})}function Jl({name:e,nodes:t,isList:n,change:r}){let s=!Je(Qt,e);return T("div",{class:"edges",role:"group","ari\
a-label":e},T("span",null,e),T("ul",null,t.map(o=>T("li",{key:o.uid},T("a",{href:`#data?node=${o.uid}`},o.label),T("button",{type:"button",disabled:s,"aria-labe\
l":`Remove ${o.label}`,onClick:()=>r(t.filter(a=>a!==o))},"\xD7"))),!s&&T("li",null,T(Pt,{label:`Add to ${e}`,choose:o=>r(n?[...t.filter(a=>a.uid!==o.uid),o]:[o])}))))}function Yo(){let e=le.value.parameters.get("node"),t=le.value.parameters.get("type"),[n,r]=Ko(),[s,o]=Ko("");Bl(()=>{e&&Fe.value?Yt(e).then(r,i=>o(i.message)):
r(t===null?void 0:Uo(t))},[e,t,Fe.value]);let a=i=>{o(`Saved ${i}.`),i===e?Yt(i).then(r):F("data",{node:i})};return U("main",{class:"data"},U("section",{class:"\
panel","aria-label":"Edit"},U("div",{class:"head"},U("h1",{class:"cut"},n?e?Se({...n.values,uid:e}):"New node":"Edit a node"),U(Pt,{label:"Find a node",choose:i=>(o(
""),F("data",{node:i.uid}))}),U("span",{class:"fill"}),e&&U("a",{href:`#explore?node=${e}`},"Explore"),U("select",{"aria-label":"New node",value:"",onChange:i=>F(
"data",{type:i.currentTarget.value==="-"?"":i.currentTarget.value})},U("option",{value:""},"New node\u2026"),N.value.types.map(i=>U("option",null,i.name)),U("op\
tion",{value:"-"},"without a type"))),s&&U("p",{class:"notice",role:"status"},s),n?U(Vo,{initial:n,saved:a,deleted:()=>(o(`Deleted ${e}.`),F("data"))}):U("div",
{class:"empty"},U("h2",null,"Change values and edges"),U("p",{class:"dim"},"Find a node by its name or uid, or add a new one. Nothing is saved until you say so."))),
U("section",{class:"panel","aria-label":"Import"},U("div",{class:"head"},U("h2",null,"Import")),U(To,null)))}import{h as j,useEffect as Gr,useState as ua}from"../lib/preact.js";import{signal as Xt}from"../lib/preact.js";import{signal as Ql}from"../lib/preact.js";var de=Ql(void 0);var Et=class{graph=Xt(Vt);selected=Xt([]);details=Xt(void 0);crumbs=Xt([]);notice=Xt("");connection="";walks=[];roots=[];offsets=new Map;constructor(t=Vt){this.
graph.value=t}async complete(){let t=[...this.graph.value.nodes.values()].filter(n=>!n.type||n.label===n.uid).map(n=>n.uid);t.length>0&&t.length<=5e3&&this.add(
await En(t),[])}add(t,n){this.graph.value=Pr(this.graph.value,t,n)}async show(t){this.graph.value.nodes.has(t)||(this.roots.push(t),this.add(await En([t]),[])),
await this.select(t)}async select(t){this.notice.value="";let n=this.selected.value.filter(o=>o!==t&&this.graph.value.nodes.has(o)).slice(-1);this.selected.value=
t?[...n,t]:[];let r=t&&this.graph.value.nodes.get(t);if(!r){this.details.value=void 0;return}this.crumbs.value=[...this.crumbs.value.filter(o=>o.uid!==t),r].slice(
-8);let s=await Lr(t);this.selected.value.at(-1)===t&&(this.details.value=s),de.value={kind:"selected",subject:r.label}}async expand(t,n){let r=this.details.value?.
node.uid===t?this.details.value:await Lr(t),s=n?[n]:r.edges.map(([l])=>l),o=n?this.offsets.get(`${t} ${n}`)??0:0,{nodes:a,edges:i}=await Fo(t,s,o);for(let l of s)
this.walks.some(c=>c.uid===t&&c.edge===l)||this.walks.push({uid:t,edge:l}),this.offsets.set(`${t} ${l}`,o+Er);this.add(a,i),this.connection="",de.value={kind:"e\
xpanded",subject:this.graph.value.nodes.get(t)?.label??t}}shown=(t,n)=>this.offsets.get(`${t} ${n}`)??0;hide(t){this.graph.value=_o(this.graph.value,t),this.select()}async connect(){
let[t,n]=this.selected.value,{nodes:r,edges:s,text:o}=await Go(t,n);this.add(r,s);let a=c=>this.graph.value.nodes.get(c)?.label??c;this.selected.value=[t,n],de.
value={kind:"connected",subject:`${a(t)}, ${a(n)}`};let i=r.filter(c=>c.uid!==t&&c.uid!==n);this.connection=`# How are ${a(t)} and ${a(n)} connected?
${o}
`;let l=`${a(t)} and ${a(n)}`;this.notice.value=s.length===0?`No path connects ${l}.`:i.length===0?`${l} are neighbours: ${s.map(c=>c.name).join(", ")}.`:`${l} \
are connected through ${Hl(i)}.`}clear(){[this.walks,this.roots]=[[],[]],this.offsets.clear(),this.connection="",[this.graph.value,this.crumbs.value]=[Vt,[]],this.
select()}queryText(){if(this.connection)return this.connection;let t=(r,s,o)=>{let a="  ".repeat(s),i=[`${a}${We()}`];for(let{edge:l}of this.walks.filter(c=>c.uid===
r)){let c=this.neighbours(r,l).find(d=>!o.includes(d)&&this.walks.some(u=>u.uid===d));i.push(`${a}${R(l)} {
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
name===s&&a===t?[i]:[]})}};function Hl(e){let t=new Map;for(let n of e)t.set(Ee(n),[...t.get(Ee(n))??[],n.label]);return[...t].sort((n,r)=>n[1].length-r[1].length).
map(([n,r])=>`${n}: ${r.sort().slice(0,5).join(", ")}${r.length>5?` and ${r.length-5} more`:""}`).join("; ")}import{signal as Vl}from"../lib/preact.js";var ue=Vl(void 0);import{h as ie,useEffect as Rn,useLayoutEffect as Yl,useMemo as _r,useRef as Ln,useState as na}from"../lib/preact.js";var Xo="dragg.colours";var pt=new Map(JSON.parse(localStorage.getItem(Xo)??"[]"));function Zo(e){let t=Array.from({length:8},(n,r)=>e.filter(s=>s===r).length);return t.indexOf(Math.min(
...t))}function ea(e,t,n){let r=pt.size;for(let o of e)t.has(o)&&!pt.has(o)&&pt.set(o,Zo([...pt.values()]));pt.size>r&&localStorage.setItem(Xo,JSON.stringify([...pt].
slice(-1e3)));let s=new Map(e.filter(o=>t.has(o)).map(o=>[o,pt.get(o)]));for(let o of e.filter(a=>!t.has(a))){let[a,i]=[[...s.values()],n.get(o)];s.set(o,i!==void 0&&
!a.includes(i)?i:Zo([...a,...n.values()]))}return s}function ta(e,t){let n=new Map,r=o=>{let{left:a,top:i}=e.getBoundingClientRect();return{x:o.clientX-a,y:o.clientY-i}};e.addEventListener("pointerdown",o=>{e.setPointerCapture(
o.pointerId),n.set(o.pointerId,r(o)),t({kind:"move",...r(o)}),t(n.size===1?{kind:"down",...r(o)}:{kind:"release"})}),e.addEventListener("pointermove",o=>{let a=[
...n.values()];n.has(o.pointerId)&&n.set(o.pointerId,r(o));let[i,l]=n.values();if(!i||!l){t({kind:"move",...r(o)});return}let c=Math.hypot(i.x-l.x,i.y-l.y),d=Math.
hypot(a[0].x-a[1].x,a[0].y-a[1].y);t({kind:"wheel",x:(i.x+l.x)/2,y:(i.y+l.y)/2,factor:c/Math.max(d,1)})});let s=o=>{n.delete(o.pointerId)&&n.size===0&&t({kind:"\
up",...r(o)})};e.addEventListener("pointerup",s),e.addEventListener("pointercancel",s),e.addEventListener("wheel",o=>{o.preventDefault(),t({kind:"wheel",...r(o),
factor:Math.exp(-o.deltaY/(o.ctrlKey?100:400))})})}var Zl={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function Rt({graph:e,selected:t,select:n,expand:r,hide:s,panel:o}){let a=Ln(null),i=Ln(
void 0),l=Ln({select:n});l.current={select:n};let[c,d]=na(new Set),u=_r(()=>Pn(e),[e]),m=_r(()=>Ro(e),[e]),[p,S]=na(""),$=m.includes(p)?p:"",L=Ln(new Map);L.current=
_r(()=>{let x=new Set([...e.nodes.values()].map(g=>g.type));return ea(u.map(([g])=>g),x,L.current)},[e]),Yl(()=>{ue.value==="graph"&&(ue.value=void 0,a.current.
querySelector(".twin").focus())},[ue.value]);let v=(x,g=[])=>i.current?.postMessage(x,g);Rn(()=>{let x=document.createElement("canvas");x.setAttribute("aria-hid\
den","true"),a.current.prepend(x);let g=new Worker("/ui/dist/worker.js",{type:"module"});i.current=g;let E=x.transferControlToOffscreen();v({kind:"canvas",canvas:E,
font:new URL("/ui/lib/inter.woff2",location.href).href},[E]),g.onmessage=({data:ne})=>{ne.kind==="picked"?l.current.select(ne.id,ne.again):ne.kind==="pointing"?
x.style.cursor=ne.id?"pointer":"":a.current?.dispatchEvent(new CustomEvent("report",{detail:ne}))},ta(x,v);let D=new ResizeObserver(()=>{if(!a.current)return;let{
clientWidth:ne,clientHeight:ps}=a.current;ne===0||ps===0||(v({kind:"panels",...ra(a.current,ne)}),v({kind:"size",width:ne,height:ps,ratio:devicePixelRatio}))});
D.observe(a.current);let Xn=()=>v({kind:"report"});return a.current.addEventListener("askreport",Xn),()=>{D.disconnect(),g.terminate(),x.remove()}},[]),Rn(()=>{
let x=Array.from({length:8},(g,E)=>Oe(`n${E+1}`));v({kind:"colours",colours:{panel:Oe("panel"),ink:Oe("ink"),dim:Oe("dim"),edge:Oe("edge"),go:Oe("go"),groups:x}})},
[St.value]),Rn(()=>{let x=[...e.nodes.values()].filter(D=>!c.has(Ee(D))),g=new Set(x.map(D=>D.uid)),E=$?Lo(e,$):void 0;v({kind:"graph",nodes:x.map(D=>({id:D.uid,
label:D.label,group:L.current.get(Ee(D)),weight:E?.get(D.uid)})),edges:[...e.edges.values()].filter(D=>g.has(D.from)&&g.has(D.to))})},[e,c,$]),Rn(()=>{v({kind:"\
select",ids:t}),v({kind:"panels",...ra(a.current,a.current.clientWidth)})},[t.join()]);let P=t.at(-1),H=x=>{if(x.target!==x.currentTarget||x.ctrlKey||x.metaKey||
x.altKey)return;let g=Zl[x.key],E=x.key.toLowerCase();if(g)v({kind:"walk",x:g[0],y:g[1]});else if((E==="enter"||E==="e")&&P)r(P);else if(E==="h"&&P)s?.(P);else if(E===
"escape")n(void 0,!1);else if(E==="+"||E==="-")v({kind:"zoom",factor:E==="+"?1.3:1/1.3});else if(E==="f")v({kind:"fit"});else return;x.preventDefault()},Ze=x=>{
let g=new Set(c);g.delete(x)||g.add(x),d(g)};return ie("div",{class:"graph",ref:a},ie("div",{class:"twin",role:"listbox",tabIndex:0,"aria-label":`Graph of ${e.nodes.
size} nodes and ${e.edges.size} edges. Arrows follow edges, ${s?"E expands, H hides":"E edits"}.`,"aria-activedescendant":P&&`node-${P}`,onKeyDown:H},[...e.nodes.
values()].filter((x,g)=>g<100||x.uid===P).map(x=>ie("span",{role:"option",id:`node-${x.uid}`,key:x.uid,"aria-selected":x.uid===P},x.label,", ",Ee(x)))),ie("div",
{class:"legend"},u.slice(0,10).map(([x,g])=>ie("button",{"aria-pressed":!c.has(x),onClick:()=>Ze(x)},ie("i",{class:"dot",style:{background:`var(--n${L.current.get(
x)+1})`}}),x," ",ie("span",null,g.toLocaleString("en")))),m.length>0&&ie("label",{class:"row"},"Size by",ie("select",{value:$,onChange:x=>S(x.currentTarget.value)},
ie("option",{value:""},"edges"),m.map(x=>ie("option",null,x))))),ie("div",{class:"zoom"},ie("button",{"aria-label":"Zoom out",onClick:()=>v({kind:"zoom",factor:1/
1.3})},"\u2212"),ie("button",{onClick:()=>v({kind:"fit"})},"Fit"),ie("button",{"aria-label":"Zoom in",onClick:()=>v({kind:"zoom",factor:1.3})},"+")),o)}function ra(e,t){
let{left:n,top:r}=e.getBoundingClientRect(),s=[...e.querySelectorAll(".legend, .zoom, .node")].map(o=>{let a=o.getBoundingClientRect();return{left:a.left-n-8,right:a.
right-n+8,top:a.top-r-8,bottom:a.bottom-r+8}});return{boxes:s,reserved:t<600?s:[...s,{left:t-286,right:t,top:0,bottom:290}]}}import{h as W}from"../lib/preact.js";function Mn({exploration:e}){let t=e.selected.value.at(-1),n=t?e.graph.value.nodes.get(t):void 0;if(!n)return null;let r=e.details.value?.node.uid===t?e.details.
value:void 0,s=e.selected.value.length>1?e.graph.value.nodes.get(e.selected.value[0]):void 0,o=a=>{a.catch(i=>e.notice.value=i.message)};return W("aside",{class:"\
node","aria-label":"Selected node"},W("header",null,W("h2",{class:"cut",title:n.label},n.label),W("button",{"aria-label":"Close",onClick:()=>o(e.select())},"\xD7")),
W("p",{class:"dim"},r?.types.join(", ")||Ee(n)," ",W("code",null,n.uid)),W("dl",null,r?.values.filter(([,a])=>Q(a)!==n.label).map(([a,i])=>W("div",null,W("dt",null,
a),W("dd",{title:Q(i)},Array.isArray(i)?i.map(Q).join(", "):Q(i))))),W("ul",null,r?.edges.map(([a,i])=>{let l=e.shown(n.uid,a);return W("li",null,W("button",{class:"\
mono",disabled:l>=i,onClick:()=>o(e.expand(n.uid,a))},a),W("span",null,l>0&&l<i?`${l} of ${i}`:i.toLocaleString("en")))})),s&&W("button",{class:"framed",onClick:()=>o(
e.connect())},"How is it connected to ",s.label,"?"),W("footer",null,W("button",{onClick:()=>o(e.expand(n.uid))},"Expand ",W("kbd",null,"E")),W("button",{onClick:()=>e.
hide(n.uid)},"Hide ",W("kbd",null,"H")),W("button",{onClick:()=>F("data",{node:n.uid})},"Edit")))}import{computed as ia,signal as Dr}from"../lib/preact.js";import{signal as Xl}from"../lib/preact.js";async function sa(e,t={}){let n=Object.entries(t.values??{}).map(([u,m])=>`${JSON.stringify(u.slice(1))}:${ec(u,m)}`),r=t.explain?"reads":t.effect??"reads",s={reads:"\
ro=true",writes:"commitNow=false",commits:"commitNow=true"}[r],{data:o,extensions:a}=await w(`/cypher?${s}&${t.explain?"explain":"profile"}=true&response-size=${dr}`,
{type:"application/json",body:`{"query":${JSON.stringify(e)},"parameters":{${n.join()}}}`,signal:t.signal}).catch(tc),{txn:i,counters:l,warnings:c=[]}=a,d=l&&(Object.
entries(l).map(([u,m])=>`${u.replace("-"," ")}: ${m}`).join(", ")||"no changes");return{data:{},rows:o,milliseconds:(a.server_latency?.total_ns??0)/1e6,plan:Ir(
a.profile??a.explain??[]),unknownPredicates:[],warnings:c,changes:d,pending:r==="writes"?{startTs:i.start_ts,hash:i.hash??"",keys:[],preds:[],predicates:[],edges:0,
uids:{},warnings:c,changes:d}:void 0}}function ec(e,t){try{return JSON.parse(t),t}catch{if(/^\s*["[{]/.test(t))throw new Error(`${e} is not JSON: write strings \
and keys in double quotes, as in ["a", "b"] or {"a": 1}`);return JSON.stringify(/^\s*'(.*)'\s*$/.exec(t)?.[1]?.replace(/\\(['\\])/g,"$1")??t)}}function tc(e){throw e instanceof
B&&(e.message=e.message.replace(/ \(offset: \d+\)\)\n"[^\n]*"\n *\^$/,")")),e}var Ir=e=>e.map(({operator:t,details:n,estimated_rows:r,cost:s,plans:o=[]})=>({name:t,
operation:n,estimate:r,cost:s,steps:o.length===1?Ir(o[0]):o.map((a,i)=>({name:`Part ${i+1}`,operation:"",steps:Ir(a)}))})),en=Xl([]);async function oa(){let e=async t=>{
let n=`SHOW ${t?"PROCEDURES":"FUNCTIONS"} YIELD name, description`,{data:r}=await w("/cypher?ro=true",{type:"text/plain",body:n});return r.rows.map(([s,o])=>({name:String(
s),description:String(o),isProcedure:t}))};en.value.length===0&&(en.value=(await Promise.all([e(!1),e(!0)])).flat())}var An="dragg.queries",aa=JSON.parse(localStorage.getItem(An)??"[]"),K=Dr(aa.length>0?aa:[{id:1,text:"",values:{}}]),He=Dr(Number(sessionStorage.getItem(An))||K.
value[0].id),re=ia(()=>K.value.find(e=>e.id===He.value)??K.value[0]),Re=Dr({}),ve=ia(()=>Re.value[re.value.id]??{text:""});K.subscribe(e=>localStorage.setItem(An,
JSON.stringify(e)));He.subscribe(e=>sessionStorage.setItem(An,String(e)));function jn(e){let{id:t}=re.value;K.value=K.value.map(n=>n.id===t?{...n,...e}:n)}function ye(e,t={}){
let n=K.value.find(s=>s.text===e)??(e?K.value.find(s=>s.text.trim()===""):void 0);if(n){He.value=n.id,jn({text:e,values:t});return}let r=1+Math.max(...K.value.map(
s=>s.id));K.value=[...K.value,{id:r,text:e,values:t}],He.value=r}function la(e){Re.value[e]?.abort?.abort();let t=K.value.filter(r=>r.id!==e),n=K.value.findIndex(
r=>r.id===e);K.value=t.length>0?t:[{id:e+1,text:"",values:{}}],He.value===e&&(He.value=(K.value[n]??K.value.at(-1)).id)}var qr=e=>Ie(e.text);async function qe(e=!1){
let{id:t,text:n}=re.value;if(n.trim()==="")return;let r=nc(re.value),s=new AbortController,o=Re.value[t];o?.abort?.abort();let a=l=>{Re.value[t]?.abort===s&&(Re.
value={...Re.value,[t]:{...Re.value[t],abort:void 0,started:void 0,...l}})};o?.pending&&pr(o.pending,!1).catch(()=>{}),Re.value={...Re.value,[t]:{text:n,result:o?.
result,plan:o?.plan,started:Date.now(),abort:s}};let i=J(n)?sa:ur;try{if(!J(n)&&fn(n))a({pending:await Is(n,s.signal)});else if(J(n)&&sr(n))a({result:void 0,plan:(await i(
n,{values:r,explain:!0,signal:s.signal})).plan});else if(e)a({plan:(await i(n,{values:r,explain:e,signal:s.signal})).plan});else{let l=await i(n,{values:r,effect:un(
n),signal:s.signal}),c=l.changes&&!l.pending;a({result:l,plan:l.plan,pending:l.pending,message:c?`Saved (${l.changes}).`:void 0}),c&&$e(),br({text:n,values:r,milliseconds:l.
milliseconds})}}catch(l){if(s.signal.aborted){a({});return}a({error:l}),br({text:n,values:r,error:l.message})}}async function Fr(e){let{id:t}=re.value,{pending:n,
...r}=ve.value;if(!n)return;let s=o=>Re.value={...Re.value,[t]:{...r,...o}};try{await pr(n,e);let o=Object.values(n.uids);s({message:e?o.length>0?`Saved. New no\
des: ${o.slice(0,5).join(", ")}${o.length>5?" \u2026":""}`:"Saved.":"Nothing was changed."}),e&&await $e()}catch(o){s({error:o})}}var ca=()=>ve.value.abort?.abort();
function nc(e){return Object.fromEntries(gn(e.text).flatMap(({name:t})=>e.values[t]?[[t,e.values[t]]]:[]))}function da(e){let t=Object.keys(e.values).length>0?`\
&values=${encodeURIComponent(JSON.stringify(e.values))}`:"";return`${location.origin}/#query?text=${encodeURIComponent(e.text)}${t}`}var te=new Et,Lt=e=>{te.notice.value=e.message};function pa(e){ue.value="graph",te.show(e).catch(Lt)}function ma(){let e=te.graph.value,t=le.value.parameters.get(
"node")??"";Gr(()=>{t.split(",").filter(o=>/^0x[0-9a-f]+$/.test(o)&&!te.graph.value.nodes.has(o)).reduce((o,a)=>o.then(()=>te.show(a)),Promise.resolve()).catch(
Lt)},[t]);let n=te.crumbs.value;Gr(()=>hn("explore",n.length>0?{node:n.map(s=>s.uid).join(",")}:{}),[n]);let r=()=>{ye(te.queryText()),F("query")};return j("mai\
n",{class:"explore"},j("section",{class:"panel","aria-label":"Explore"},j("div",{class:"head"},j("h1",{class:"hidden"},"Explore"),j(Pt,{label:"Find a node",choose:s=>pa(
s.uid)}),j("ol",{class:"crumbs","aria-label":"Path"},n.map(s=>j("li",null,j("button",{class:"cut",onClick:()=>{te.select(s.uid).catch(Lt)}},s.label)))),j("span",
{class:"fill"}),e.nodes.size>0&&j("button",{onClick:()=>te.clear()},"Clear"),e.nodes.size>0&&j("button",{class:"framed",onClick:r},"Show as query")),te.notice.value&&
j("p",{class:"notice",role:"status"},te.notice.value),e.nodes.size===0?j(rc,null):j(Rt,{graph:e,selected:te.selected.value,expand:s=>{te.expand(s).catch(Lt)},select:(s,o)=>{
(o?te.expand(s):te.select(s)).catch(Lt)},hide:s=>te.hide(s),panel:j(Mn,{exploration:te})})))}function rc(){let[e,t]=ua([]),[n,r]=ua(),s=a=>{zo(a).then(i=>r({type:a,
nodes:i}),Lt)};Gr(()=>{Wo().then(a=>{t(a),a[0]&&s(a[0][0])},()=>{})},[N.value]);let o=e.reduce((a,[,i])=>a+i,0);return j("div",{class:"empty"},j("h2",null,"Begi\
n with a node"),j("p",{class:"dim"},o>0?"Search for a name, or choose one of these. A click on a node shows its neighbours.":"The database has no nodes with a t\
ype. Search for a name or a uid."),N.value.predicates.length===0&&j("a",{class:"button",href:"#tour"},"Take the tour, with an example"),j("div",{class:"row wrap"},
e.map(([a,i])=>j("button",{class:"framed","aria-pressed":n?.type===a,onClick:()=>s(a)},a," ",j("span",{class:"dim"},i.toLocaleString("en"))))),n&&j("ul",{class:"\
choices","aria-label":n.type},n.nodes.map(a=>j("li",null,j("button",{onClick:()=>pa(a.uid)},a.label)))))}import{h as he}from"../lib/preact.js";var fa=e=>e.error?he("span",{class:"bad"},e.error):"no error";async function ga(e,t,n){if(t?.some(r=>r.name===n.name)&&!confirm(`Replace ${n.name}?`))throw new Error(
"Nothing was changed.");await ae("PUT",e,n)}function ba(){let e=ee(async()=>(await w("/v1/backups")).backups),t=e.value?.map(n=>[n.name,he("code",null,n.to),n.every,
n.keep??"forever",n.encryption_key??"none",n.error==="the first backup is not complete"?"":X(n.time),fa(n),G.value?"":he(ot,{name:n.name,effect:"Its backups are\
 not deleted.",remove:()=>e.act(()=>ae("DELETE",`backups/${encodeURIComponent(n.name)}`))})]);return he(ce,{title:"Backups",live:e},he(be,{title:"Backup schedul\
es",columns:["Name","Destination","Every","Kept","Key","Backed up until","State","Action"],rows:t,empty:"The cluster makes no scheduled backups."},G.value?he("p",
{class:"notice dim"},G.value):he(De,{action:"Add schedule",act:e.act,fields:[["Name","hourly"],["Destination","/backups or s3://\u2026"],["Every","1h"],["Keep?",
"720h"],["Key file?",""]],change:(n,r,s,o,a)=>ga("backups",e.value,{name:n,to:r,every:s,keep:o,encryption_key:a})})))}function va(){let e=ee(async()=>(await w("\
/v1/feeds")).feeds),t=r=>r.match(/[^\s,]+/g)??[],n=e.value?.map(r=>[r.name+(r.namespace?` (namespace ${r.namespace})`:""),he("code",null,r.to),r.format??"transa\
ctions",[...r.predicates??[],...r.types??[]].join(", ")||"everything",X(r.time),fa(r),G.value?"":he(ot,{name:r.name,effect:"Its position is lost.",remove:()=>e.
act(()=>ae("DELETE",`feeds/${encodeURIComponent(r.name)}?namespace=${r.namespace}`))})]);return he(ce,{title:"Feeds",live:e},he(be,{title:"Feeds",columns:["Name",
"Destination","Format","Content","Sent until","State","Action"],rows:n,empty:"No feed sends the changes to another system."},G.value?he("p",{class:"notice dim"},
G.value):he(De,{action:"Add feed",act:e.act,fields:[["Name","search"],["Destination","kafka://broker:9092/topic"],["Format",["transactions","debezium","dgraph"]],
["Predicates?","name, age"],["Types?","Film"]],change:(r,s,o,a,i)=>ga("feeds",e.value,{name:r,to:s,format:o,predicates:t(a),types:t(i)})})))}import{h,signal as Mt,useEffect as Pa,useMemo as Dn,useState as Ea}from"../lib/preact.js";var sc=/"""[^]*?"""|"(?:[^"\\\n]|\\.)*"?|#[^\n]*|\.\.\.|[$@]?[\p{L}_][\p{L}\p{N}_]*|[^\s,]/gu,_n=e=>e.replace(/[[\]!]/g,"");function ya(e,{types:t,roots:n}){let r=[],
s=n.query,o,a="";for(let[i]of e.matchAll(sc)){let l=r.at(-1),c=l?.last&&t.get(_n(l.last.type));i.startsWith("#")||(i==="{"?(l?.inputs?r.push({inputs:c?.fields??
[]}):r.push({type:o?t.get(o):l?c:t.get(s??"")}),o=void 0):i==="("?r.push({inputs:l?.last&&"args"in l.last?l.last.args:[]}):i==="}"||i===")"?r.pop():a==="on"?o=i:
!l&&i in n?s=n[i]:l&&(l.last=(l.type?.fields??l.inputs)?.find(d=>d.name===i)??l.last),a=i)}return{frames:r,previous:a}}function ha(e,t,n){let r=e.slice(0,t),s=/[$@]?[\p{L}\p{N}_]*$/u.
exec(r)[0],o=t-s.length,{frames:a,previous:i}=ya(r.slice(0,o),n);if(/#[^\n]*$/.test(r)||/^"[^"]*$/.test(i))return;let l=s.toLowerCase(),c=oc(a.at(-1),i,s,e,n).filter(
d=>d.label.toLowerCase().includes(l));return c.sort((d,u)=>Number(u.label.toLowerCase().startsWith(l))-Number(d.label.toLowerCase().startsWith(l))),{from:o,suggestions:c.
slice(0,50)}}function oc(e,t,n,r,s){let o=i=>({label:i});if(n.startsWith("$"))return[...new Set(r.match(/\$\w+/g))].filter(i=>i!==n).map(o);if(n.startsWith("@"))
return["@include","@skip","@cascade"].map(o);if(t==="on")return[...s.types.values()].filter(i=>/OBJECT|INTERFACE/.test(i.kind)&&!i.kind.startsWith("INPUT")).map(
i=>o(i.name));if(!e)return[...Object.keys(s.roots).filter(i=>s.roots[i]),"fragment"].map(o);if(e.inputs&&t===":"){let i=_n(e.last?.type??"");return(i==="Boolean"?
["true","false"]:s.types.get(i)?.values??[]).map(o)}let a=i=>({label:i.name,detail:i.type,info:i.description});return e.inputs?e.inputs.map(i=>({...a(i),apply:`${i.
name}: `})):[...(e.type?.fields??[]).map(a),{label:"__typename",detail:"String!"}]}function wa(e,t,n){let r=t-/[\p{L}\p{N}_]*$/u.exec(e.slice(0,t))[0].length,s=/^[\p{L}\p{N}_]*/u.
exec(e.slice(r))[0],o=ya(e.slice(0,r),n).frames.at(-1),a=(o?.type?.fields??o?.inputs)?.find(i=>i.name===s);if(a)return{from:r,to:r+s.length,text:[`${a.name}: ${a.
type}`,a.description].filter(Boolean).join(`
`)}}import{effect as ac,h as xa,useEffect as Wr,useLayoutEffect as ka,useRef as zr}from"../lib/preact.js";function tn(e){let t=zr(null),n=zr(void 0),r=zr(e);r.current=e;let{text:s,marks:o,counts:a}=e;return Wr(()=>{let i=!0,l=()=>{};return import("./editor.js").
then(({createEditor:c})=>{if(!i||!t.current)return;let d=t.current.querySelector("textarea"),u=document.activeElement===d;n.current=c(t.current,{...r.current,text:s.
value,onChange:m=>r.current.onChange(m),onRun:()=>r.current.onRun(),suggest:(m,p)=>r.current.suggest(m,p),explain:(m,p)=>r.current.explain(m,p)}),n.current.setMarks(
r.current.marks),u&&n.current.select(d.selectionStart,d.selectionEnd),l=ac(()=>n.current.setText(s.value)),r.current.onReady?.(n.current)}),()=>{i=!1,l()}},[]),
ka(()=>{let i=l=>{l.key!=="Enter"||!(l.ctrlKey||l.metaKey)||l.defaultPrevented||document.querySelector("dialog[open]")||(l.preventDefault(),r.current.onRun())};
return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[]),ka(()=>{ue.value==="editor"&&(ue.value=void 0,(n.current??t.current.querySelector(
"textarea")).focus())},[ue.value]),Wr(()=>n.current?.setMarks(o),[o]),Wr(()=>n.current?.setCounts(a),[a]),xa("div",{class:"editor",ref:t},xa("textarea",{"aria-l\
abel":e.label,value:s.value,onInput:i=>e.onChange(i.currentTarget.value)}))}import{h as je,useMemo as Sa,useState as ic}from"../lib/preact.js";function In(e){return Array.isArray(e)?e.map(In):typeof e!="object"||e===null?e:Object.fromEntries(Object.entries(e).flatMap(([t,n])=>t==="uid"?[]:[[t,In(n)]]))}
function $a(e,t){let n=[],r=(s,o,a,i,l)=>{let c={path:a,depth:i,key:o,foldable:!1,folded:!1};if(typeof s!="object"||s===null||s instanceof Number){n.push({...c,
text:JSON.stringify(s)+l,kind:typeof s=="string"?"string":"number"});return}let d=Array.isArray(s),u=d?s.map($=>["",$]):Object.entries(s),[m,p]=d?"[]":"{}",S=t.
has(a);if(u.length===0||S){n.push({...c,text:`${m}${S?` ${u.length} `:""}${p}${l}`,kind:"mark",foldable:S,folded:S});return}n.push({...c,text:m,kind:"mark",foldable:!0}),
u.forEach(([$,L],v)=>r(L,$,`${a}/${d?v:$}`,i+1,v<u.length-1?",":"")),n.push({...c,path:`${a}/`,key:"",text:p+l,kind:"mark"})};return r(e,"","",0,""),n}function nn({data:e,withUids:t}){let[n,r]=ic(new Set),s=Sa(()=>t?e:In(e),[e,t]),o=Sa(()=>$a(s,n),[s,n]),a=i=>{let l=new Set(n);l.delete(i)||l.add(i),r(l)};return je(
"div",{class:"view"},je("div",{class:"tools"},je("span",{class:"dim"},o.length.toLocaleString("en")," lines"),je("span",{class:"fill"}),je("button",{onClick:()=>navigator.
clipboard.writeText(JSON.stringify(s,null,2))},"Copy")),je(Ct,{label:"JSON",role:"group",count:o.length,height:20,render:i=>{let l=o[i];return je("div",{class:"\
json",key:i,style:{paddingLeft:`${24+l.depth*16}px`}},l.foldable&&je("button",{"aria-expanded":!l.folded,"aria-label":`${l.folded?"Unfold":"Fold"} ${l.key||"val\
ue"}`,onClick:()=>a(l.path)},l.folded?"\u25B8":"\u25BE"),l.key&&je("span",{class:"key"},'"',l.key,'": '),je("span",{class:l.kind},l.text))}}))}import{signal as lc}from"../lib/preact.js";var Le=lc(void 0),cc=`{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    name kind description enumValues { name } possibleTypes { name }
    fields { name description type { ...T } args { name description type { ...T } } }
    inputFields { name description type { ...T } }
  }
} }
fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }`;async function Jr(){if(await Qr()===""){Le.value=null;return}
let{data:e}=await Br(cc),{__schema:t}=e;Le.value={types:new Map(t.types.map(n=>[n.name,dc(n)])),roots:{query:t.queryType.name,mutation:t.mutationType?.name,subscription:t.
subscriptionType?.name}}}function dc(e){let t=n=>({name:n.name,description:n.description,type:Ur(n.type)});return{name:e.name,kind:e.kind,description:e.description,
fields:[...e.fields??[],...e.inputFields??[]].map(n=>({...t(n),args:(n.args??[]).map(t)})),values:(e.enumValues??[]).map(n=>n.name),possible:(e.possibleTypes??[]).
map(n=>n.name)}}function Ur(e){return e.kind==="NON_NULL"?`${Ur(e.ofType)}!`:e.kind==="LIST"?`[${Ur(e.ofType)}]`:e.name}async function Br(e,t={}){let n=performance.
now(),r=JSON.stringify({query:e,variables:t}),s=await w("/graphql",{body:r,type:"application/json",keepData:!0});return{data:s.data,errors:s.errors??[],milliseconds:performance.
now()-n}}async function Qr(){let e=JSON.stringify({query:"{ getGQLSchema { schema } }"}),{data:t}=await w("/admin",{body:e,type:"application/json"});return t.getGQLSchema?.
schema??""}var Ta=async()=>(await w("/admin/schema/proposal")).data.schema;async function Na(e){if(e.trim()==="")throw new B("The schema is empty.");await w("/a\
dmin/schema",{body:e}),await Jr()}var Ra="dragg.graphql",La=JSON.parse(localStorage.getItem(Ra)??"{}"),mt=Mt(La.text??""),qn=Mt(La.variables??""),uc=["Result","Types","Schema"],Fn=Mt("Result"),Hr=Mt(
"Query"),ft=Mt({}),Ca=()=>localStorage.setItem(Ra,JSON.stringify({text:mt.value,variables:qn.value}));async function Oa(){Fn.value="Result";try{ft.value={answer:await Br(
mt.value,JSON.parse(qn.value.trim()||"{}"))}}catch(e){ft.value={error:e,text:mt.value}}}function pc(){let{error:e,text:t=""}=ft.value;if(!(e instanceof B)||e.line===
0||t!==mt.value)return[];let n=t.split(`
`).slice(0,e.line-1).join(`
`).length+Math.min(e.line-1,1)+e.column-1,r=/^[\p{L}\p{N}_]+/u.exec(t.slice(n))?.[0]??" ";return[{from:n,to:n+r.length,severity:"error",message:e.message}]}function Ma(){
let[e,t]=Ea("");Pa(()=>{Jr().catch(a=>t(a.message))},[]);let n=Le.value===null?"Schema":Fn.value,r=Dn(()=>new Map,[]),s=Dn(pc,[ft.value,mt.value]),o=a=>(i,l)=>Le.
value?a(i,l,Le.value):void 0;return h("main",{class:"query"},h("h1",{class:"hidden"},"GraphQL"),h("section",{class:"panel","aria-label":"Operation"},h(tn,{text:mt,
label:"GraphQL",isGraphQL:!0,marks:s,counts:r,onChange:a=>(mt.value=a,Ca()),onRun:()=>{Oa()},suggest:o(ha),explain:o(wa)}),h("div",{class:"parameters"},h("texta\
rea",{class:"mono","aria-label":"Variables",placeholder:'Variables, such as {"name": "Aurora"}',rows:3,value:qn.value,spellcheck:!1,onInput:a=>(qn.value=a.currentTarget.
value,Ca())})),h("div",{class:"bar"},h("button",{class:"run",disabled:!Le.value,onClick:()=>{Oa()}},"Run ",h("kbd",null,"Ctrl \u21B5")))),h("section",{class:"pa\
nel","aria-label":"Result"},h("div",{class:"head wrap"},h("div",{class:"views",role:"tablist","aria-label":"View"},uc.map(a=>h("button",{role:"tab","aria-select\
ed":n===a,disabled:!Le.value&&a!=="Schema",onClick:()=>Fn.value=a},a))),h("span",{class:"fill"}),n==="Result"&&ft.value.answer&&h("p",{class:"summary",role:"sta\
tus"},"in ",h("b",null,ft.value.answer.milliseconds.toFixed(1)," ms"))),e&&h("p",{class:"notice error",role:"alert"},e),h("div",{class:"result"},n==="Result"&&h(
mc,null),n==="Types"&&Le.value&&h(fc,{api:Le.value}),n==="Schema"&&h(gc,null))))}function mc(){let{answer:e,error:t}=ft.value,n=t?[t.message]:(e?.errors??[]).map(
r=>r.message);return!e&&!t?h("div",{class:"empty"},h("h2",null,"Ask the GraphQL API"),h("p",{class:"dim"},"Write an operation. Ctrl Space suggests what can foll\
ow, and Types describes everything.")):h("div",{class:"view"},n.map(r=>h("p",{class:"notice error",role:"alert"},r)),e&&h(nn,{data:e.data,withUids:!0}))}function fc({
api:e}){let t=e.types.get(Hr.value)??e.types.get(e.roots.query),n=[...e.types.keys()].filter(s=>!s.startsWith("__")).sort(),r=s=>h("button",{class:"mono",onClick:()=>Hr.
value=_n(s)},s);return h("div",{class:"view"},h("div",{class:"tools"},h("label",{class:"row"},"Type",h("select",{value:t.name,onChange:s=>Hr.value=s.currentTarget.
value},n.map(s=>h("option",null,s)))),h("span",{class:"dim"},t.description)),h("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Type ${t.name}`},h("t\
able",{class:"list"},h("tbody",null,t.fields.map(s=>h("tr",null,h("td",null,h("code",null,s.name),s.args.map(o=>h("div",{class:"small"},o.name,": ",r(o.type)))),
h("td",null,r(s.type)),h("td",{class:"dim"},s.description))),[...t.values,...t.fields.length===0?t.possible:[]].map(s=>h("tr",null,h("td",null,e.types.has(s)?r(
s):h("code",null,s))))))))}function gc(){let e=Dn(()=>Mt(""),[]),t=Dn(()=>({marks:[],counts:new Map,suggest:()=>{},explain:()=>{}}),[]),n=e.value.trim()==="",[r,
s]=Ea({message:""});Pa(()=>{Qr().then(i=>e.value||=i,i=>s({message:i.message,failed:!0}))},[]);let o=()=>{Ta().then(i=>(e.value=i,s({message:"This is a proposal\
. Nothing changes until you apply it."})),i=>s({message:i.message,failed:!0}))},a=()=>{Fn.value="Schema",Na(e.value).then(()=>s({message:"The API has this schem\
a now."}),i=>s({message:i.message,failed:!0}))};return h("div",{class:"view form"},h("p",{class:"dim"},Le.value===null&&"The database has no GraphQL schema yet.\
 ","The API is generated from the types that you write here. Existing data stays as it is."),h(tn,{...t,text:e,label:"GraphQL schema",isGraphQL:!0,onChange:i=>e.
value=i,onRun:()=>{}}),h("div",{class:"row"},h("button",{class:"run",disabled:n,onClick:a},"Apply"),n&&h("button",{class:"framed",onClick:o},"Propose from the d\
ata"),h("p",{class:r.failed?"bad":"dim",role:"status"},r.message)))}import{h as pe,useState as yc}from"../lib/preact.js";import{useEffect as bc,useRef as vc}from"../lib/preact.js";function Gn(){let e=vc(null);return bc(()=>e.current?.focus(),[]),e}function Aa(){let e=Gn(),[t,n]=yc("");return pe("main",null,pe("form",{class:"panel login",onSubmit:s=>{s.preventDefault();let o=new FormData(s.currentTarget),a=i=>String(
o.get(i)??"");Cs(a("user"),a("password"),Number(a("namespace"))).catch(i=>n(i.message))}},pe("h1",null,"Log in"),pe("label",null,"User ",pe("input",{name:"user",
autocomplete:"username",required:!0,ref:e})),pe("label",null,"Password ",pe("input",{name:"password",type:"password",autocomplete:"current-password",required:!0})),
pe("details",null,pe("summary",null,"Namespace"),pe("label",null,"Number ",pe("input",{name:"namespace",inputMode:"numeric",value:"0"}))),t&&pe("p",{class:"bad",
role:"alert"},t),pe("button",{class:"run"},"Log in"),pe("p",{class:"small dim"},"Your queries stay in this browser. The login ends with this tab.")))}import{h as I,useState as hc}from"../lib/preact.js";function ja(){let[e,t]=[le.value.parameters.get("kind")??"alpha",le.value.parameters.get("id")??""];return I(wc,{key:e+t,kind:e,id:t})}function wc({kind:e,id:t}){
let n=ee(xr),r=ee(()=>Sn(e,t),5),s=c=>c?.find(d=>d.kind===e&&d.id===Number(t)),o=s(n.value?.removed),a=s(n.value&&kn(n.value.nodes))??o,i=Tn(r.value,{kind:e,id:Number(
t)}),l=`${e==="zero"?"Zero":"Alpha"} ${t}`;return I(ce,{title:l,live:n},I("section",{class:"panel","aria-label":"Node"},I("div",{class:"head wrap"},I("h2",null,
l),I("span",{class:"dim"},a?[a.address,a.group>0&&`group ${a.group}`,xn(a),o&&"removed"].filter(Boolean).join(", "):n.value&&"is no node of this cluster"),a?.unresponsive&&
I("b",{class:"bad"},"does not respond")),i?I("dl",{class:"facts"},xc(i,r.value.time).map(([c,d])=>I("div",null,I("dt",{class:"dim"},c),I("dd",null,d)))):r.value&&
I("p",{class:"notice dim"},"No report since the Zeros were started. Older versions send none.")),a&&!Ne(a.group)&&!Ne(0)&&(a.unresponsive||o||n.value.nodes.some(
c=>c.group===a.group&&c!==a))&&I(kc,{node:a,all:n.value,isRemoved:a===o,act:n.act}),I(wn,{live:r,isZero:e==="zero",note:"Up to the last hour of this node."}))}var xc=(e,t)=>[
["Last report",X(e.reported_at,t)],["Started",X(e.started_at,t)],["Version",e.version],["Memory",Z(e.memory_bytes)+(e.memory_limit_bytes?` of ${Z(e.memory_limit_bytes)}`:
"")],["Processors",`${e.processors_used.toFixed(2)} of ${e.processors} in use`],["Disk",e.disk_bytes?`${Z(e.disk_free_bytes)} free of ${Z(e.disk_bytes)}`:"unkno\
wn"],["Lag",`${e.kind==="alpha"?`${(e.lag_ms/1e3).toFixed(1)} s, `:""}${e.unapplied_entries} log entries to apply`]];function kc({node:e,all:t,isRemoved:n,act:r}){
let[s,o]=hc(),a=u=>u.filter(m=>m.kind==="zero"),i=1+Math.max(...a([...t.nodes,...t.removed]).map(u=>u.id)),l=a(t.nodes).filter(u=>u.id!==e.id).map(u=>u.address),
c={command:`dragg zero --idx ${i} --peer ${l.join()} --my HOST:5080 --data DIR`,note:"Replace HOST with the name of the new machine, and DIR with an empty direc\
tory. Add the other flags of your Zeros, such as --bind and --certs."},d=async()=>o(e.kind==="zero"?c:await $n({group:e.group,learner:e.learner&&!e.joining}));return I(
"section",{class:"panel","aria-label":"Replacement"},I("div",{class:"head"},I("h2",null,"Replace this node")),I("div",{class:"notice"},s?I("p",{role:"status"},"\
The node is removed. Start its successor:",`
`,I("code",{class:"command"},s.command),`
`,s.note):n?I("button",{class:"framed",onClick:()=>r(d)},"Show the command for its successor"):I("p",null,"If its directory is intact, just start it again, also\
 on another machine. Otherwise remove it, and you get the command for a new node. ",G.value),!s&&!n&&!G.value&&I(ot,{name:`${e.kind} ${e.id}`,effect:"It can nev\
er join again with its directory.",remove:()=>r(()=>po(e).then(d))})))}import{h as At,useState as $c}from"../lib/preact.js";var Vr={"Most time":e=>e.total_ms,"Most frequent":e=>e.count,Slowest:e=>e.total_ms/e.count,"Most read":e=>e.edges};function _a(){let e=ee(()=>w("/v1/queries/sha\
pes"),5),[t,n]=$c("Most time"),s=e.value?.shapes.filter(a=>!a.shape.startsWith(`${Gt} {`)).sort((a,i)=>Vr[t](i)-Vr[t](a)).slice(0,50)?.map(a=>[At("code",{class:"\
shape"},a.shape),(a.estimated?"\u2248":"")+a.count.toLocaleString("en"),...[a.failures,a.total_ms,a.total_ms/a.count,a.max_ms,a.edges].map(i=>i.toLocaleString("\
en",{maximumFractionDigits:i<100?2:0})),X(a.last_at)]),o=At("div",{class:"views wrap",role:"tablist","aria-label":"Order"},Object.keys(Vr).map(a=>At("button",{role:"\
tab","aria-selected":t===a,onClick:()=>n(a)},a)));return At(ce,{title:"Queries",live:e},At(be,{title:"Queries by shape",columns:["Shape","Count","Failed","Total\
 ms","Mean ms","Longest ms","Edges read","Last"],rows:s,empty:"No queries yet.",tools:o},At("p",{class:"notice small dim"},"The first 50 of the Alpha that serve\
s this page, since its start, without the console's own. \u2248 marks estimates from a sample.")))}import{h as Qn}from"../lib/preact.js";import{computed as Jc,h as Y,useEffect as Bc,useMemo as ts,useState as Qc}from"../lib/preact.js";var Wn=(e,t=0)=>e.flatMap(n=>[{step:n,depth:t},...Wn(n.steps??[],t+1)]);function Ia(e,t){let n=new Map,r=(o,a)=>{let i=a?.flatMap(m=>m[o.name]??[]),l=i&&(i.length>
0||o.filter)?i.length:o.cost?.rows,{line:c=0,column:d=0}=o,u=n.get(c);if(l===void 0||c===0)return s(o,i);!u||d<u.column?n.set(c,{column:d,count:l}):u?.column===
d&&(u.count+=l),s(o,i)},s=(o,a)=>{let i=a?.filter(l=>typeof l=="object"&&l!==null);for(let l of o.steps??[])r(l,i?.length?i:void 0)};for(let o of e)r(o,[t]);return new Map(
[...n].map(([o,{count:a}])=>[o,a]))}var Da=e=>Wn(e).find(({step:t})=>t.cost?.rows===0)?.step;var Sc=50,qa={OPTIONAL:"OPTIONAL MATCH",ORDER:"ORDER BY",STARTS:"STARTS WITH",ENDS:"ENDS WITH"};function Ga(e,t,n,r){let s=xt(e.slice(0,t)),o=s.at(-1)?.to===t?s.
at(-1):void 0;if(o&&/string|comment|number/.test(o.kind)||o?.kind==="name"&&o.text.split("`").length%2===1)return;let a=o&&o.kind!=="symbol"?o.from:t,i=e.slice(
a,t),l=s.filter(v=>v.to<=a&&v.kind!=="comment"),c=/[\p{L}\p{N}_.]*$/u.exec(e.slice(0,t))[0],d=/\bCALL\s+$/i.test(e.slice(0,t-c.length)),u=r.filter(v=>v.isProcedure===
d).map(v=>({label:v.name,apply:`${v.name}(`,detail:d?"procedure":"function",info:v.description})),m=c.slice(0,c.lastIndexOf(".")+1);if(d||m.length>2&&u.some(v=>v.
label.startsWith(m)))return{from:t-c.length,suggestions:zn(u,c)};if(i.startsWith("$")){let v=mn(e).filter(P=>P!==i);return{from:a,suggestions:zn(v.map(Fa),i)}}let p=Tc(
l,n);if(p)return{from:a,suggestions:zn(p,pn(i))};let S=Nc(l).map(v=>({label:v,detail:"variable"}));if(S.some(v=>v.label===i)||i===""&&l.at(-1)?.text==="(")return;
let $=l.at(-1)?.text.toUpperCase()==="AS";if(tt.has(i.toUpperCase())&&!(i.toUpperCase()in qa)&&!/^co/i.test(i))return;let L=$?[]:[...S,...[...tt].map(v=>Fa(qa[v]??
v)),...l.length>0?u:[]];return{from:a,suggestions:zn(L,i).filter(v=>v.label.toLowerCase().startsWith(i.toLowerCase()))}}var Fa=e=>({label:e});function zn(e,t){let n=t.
toLowerCase(),r=s=>Number(s.label.toLowerCase().startsWith(n))+ +(s.label===t);return e.filter(s=>s.label.toLowerCase().includes(n)).sort((s,o)=>r(o)-r(s)).slice(
0,Sc)}function Tc(e,t){let n=[];e.forEach((p,S)=>{/^[([{]$/.test(p.text)?n.push(S):/^[)\]}]$/.test(p.text)&&n.pop()});let r=n.at(-1)??-1,[s,o,a]=[e[r-1]?.text??
"",e[r]?.text,e.at(-1)?.text],i=o==="{"&&!tt.has(s.toUpperCase())&&s!==")",l=(p,S)=>({label:p,apply:nt(p),detail:S}),c=a===":"||/^[|&!]$/.test(a??"")&&e.slice(r+
1).some(p=>p.text===":");if(c&&o==="["&&s==="-")return t.predicates.filter(p=>p.type==="uid").map(p=>l(p.predicate,"relationship type"));if(c&&!i&&(a===":"||o!==
"["))return t.types.map(p=>l(p.name,"label"));if(a!=="."&&!(i&&(a==="{"||a===",")))return;let d=e.at(-2)?.text,u=a==="."?e.find((p,S)=>e[S-2]?.text===d&&e[S-1].
text===":")?.text:s,m=new Set(t.types.find(p=>p.name===pn(u??""))?.fields.map(p=>p.name));return t.predicates.filter(p=>p.type!=="uid"&&p.type!=="password").sort(
(p,S)=>Number(m.has(S.predicate))-Number(m.has(p.predicate))).flatMap(p=>(p.lang?[`${p.predicate}@en`,p.predicate]:[p.predicate]).map(S=>l(S,p.list?`[${p.type}]`:
p.type)))}function Nc(e){let t=(n,r)=>n.kind==="word"&&(e[r-1]?.text.toUpperCase()==="AS"||/^[([]$/.test(e[r-1]?.text??"")&&/^[):\]{*]$/.test(e[r+1]?.text??""));
return[...new Set(e.filter(t).map(n=>n.text))]}function Wa(e,t,n){let r=t-/[\w.]*$/.exec(e.slice(0,t))[0].length,s=/^[\w.]+(?=\s*\()/.exec(e.slice(r))?.[0],o=s?
n.find(a=>a.name.toLowerCase()===s.toLowerCase()):void 0;return o&&{from:r,to:r+o.name.length,text:o.description}}function za(e,t){let n=new Map(t.predicates.map(s=>[s.predicate,s])),{tokens:r}=Ce(e);return r.flatMap((s,o)=>{let a=qt(s.text);if(s.role!=="predicate"||a===""||
a.startsWith("dgraph."))return[];let i={from:s.from,to:s.to,severity:"warning"},l=n.get(a);if(!l){let u=Oc(a,[...n.keys()]);return[{...i,message:`The schema has\
 no predicate ${a}.${u?` Did you mean ${u}?`:""}`}]}let d=s.place==="arguments"&&r[o-1]?.text==="("&&r[o-3]?.text===":"&&r[o-4]?.text==="func"?cn(r[o-2].text.toLowerCase(),
l.tokenizer??[]):void 0;return d?[{...i,message:`${r[o-2].text} at the root needs an index on ${a}: ${d.slice(0,4).join(", ")}.`}]:[]})}function Ua(e,t){let{tokens:n}=Ce(
e),s=n.filter((o,a)=>o.role==="predicate"&&n[a-2]?.role==="function"&&n[a+1]?.text===",").filter(o=>!o.text.includes("@")).map(o=>qt(o.text));return t.predicates.
filter(o=>o.lang&&s.includes(o.predicate)).map(o=>o.predicate)}function Oc(e,t){let n=t.map(r=>[Pc(e.toLowerCase(),r.toLowerCase()),r]).sort((r,s)=>r[0]-s[0])[0];
return n&&n[0]<=2?n[1]:void 0}function Pc(e,t){if(Math.abs(e.length-t.length)>2)return 3;let n=Array.from({length:t.length+1},(r,s)=>s);for(let r=1;r<=e.length;r++){
let s=[r];for(let o=1;o<=t.length;o++)s.push(Math.min(s[o-1]+1,n[o]+1,n[o-1]+ +(e[r-1]!==t[o-1])));n=s}return n[t.length]}import{h as we,useState as Ja}from"../lib/preact.js";function Ba({current:e,open:t}){let[n,r]=Ja(!1),[s,o]=Ja(""),a=Te.value,i=a.filter(l=>(!n||l.saved)&&l.text.toLowerCase().includes(s.toLowerCase()));return a.length===
0?null:we("section",{class:"history","aria-label":"History"},we("div",{class:"row"},we("button",{"aria-pressed":!n,onClick:()=>r(!1)},"History"),we("button",{"a\
ria-pressed":n,onClick:()=>r(!0)},"Saved"),we("span",{class:"fill"}),n&&i.length>0&&we("button",{onClick:()=>Ec(i)},"Export"),we("input",{type:"search","aria-la\
bel":"Search the history",placeholder:"Search",value:s,onInput:l=>o(l.currentTarget.value)})),we("ol",null,i.slice(0,100).map(l=>we("li",{class:l.text===e?"on":
""},we("button",{class:"cut",title:l.text,onClick:()=>t(l)},Ie(l.text)),we("span",{class:l.error?"bad":"dim"},l.error?/line \d+/.exec(l.error)?.[0]??"failed":l.
milliseconds!==void 0&&`${l.milliseconds.toFixed(1)} ms`),l.saved&&we("button",{"aria-label":`Remove ${Ie(l.text)} from the saved queries`,onClick:()=>{yn(l.text,
l.values,!1)}},"\u2605"))),i.length===0&&we("li",{class:"dim"},n?"Save keeps the query of the current tab here.":"Nothing found")))}function Ec(e){let t=e.map(r=>J(
r.text)||r.text.trimStart().startsWith("#")?r.text:`# ${Ie(r.text)}
${r.text}`).join(`

`),n=e.length===1?Ie(e[0].text).replace(/\W+/g,"-"):"queries";e.every(r=>J(r.text))?it(`${n}.cypher`,e.map(r=>`${r.text}
;
`).join(`
`)):it(`${n}.dql`,t)}import{computed as Za,h as y,signal as Ic,useMemo as Xa}from"../lib/preact.js";import{h as M}from"../lib/preact.js";function Qa({plan:e,goToLine:t}){let n=Wn(e),r=Math.max(0,...n.map(({step:a})=>a.cost?.time_ns??0)),s=r>0,o=n.some(({step:a})=>a.estimate!==void 0);return M("di\
v",{class:"plan",tabIndex:0,role:"region","aria-label":"Plan"},M("table",null,M("thead",null,M("tr",null,M("th",null,"Step"),M("th",null,"Operation"),o&&M("th",
{class:"number"},"Estimate"),s&&M("th",null,"Time"),s&&M("th",{class:"number"},"Rows"),s&&M("th",{class:"number"},"Lists read"),s&&M("th",{class:"number"},"Roun\
ds"))),M("tbody",null,n.map(({step:a,depth:i})=>{let{cost:l}=a,c=l?.time_ns===r&&s;return M("tr",{class:c?"slowest":""},M("td",{style:{paddingLeft:`${12+i*16}px`}},
a.line?M("button",{class:"mono",onClick:()=>t(a.line)},a.name):M("code",null,a.name)),M("td",null,a.operation,a.filter&&M("span",{class:"dim"}," filter ",a.filter),
a.after?.length?M("span",{class:"dim"}," after ",a.after.join(", ")):null,a.notes?.map(d=>M("div",{class:"dim"},d))),o&&M("td",{class:"number"},a.estimate?.toLocaleString(
"en")),l&&M("td",{class:"time"},M("i",{style:{width:`${Math.max(2,60*l.time_ns/r)}px`}}),(l.time_ns/1e6).toFixed(2)," ms",c&&M("b",null," slowest")),l&&M("td",{
class:"number"},l.rows.toLocaleString("en")),l&&M("td",{class:"number"},l.lists.toLocaleString("en")),l&&M("td",{class:"number"},l.rounds))}))))}import{h as se,useEffect as Ha,useMemo as Va,useState as Rc}from"../lib/preact.js";var Ve=1e3,Un=5e3,Kr=2e4;function Yr({result:e}){let t=Va(()=>On(e,Se),[e]),[n,r]=Rc(Ve);return Ha(()=>r(Ve),[e]),t.nodes.size===0?se("div",{class:"empty"},se("\
h2",null,"No graph"),se("p",{class:"dim"},"The result contains no nodes. The table and JSON show its values.")):t.nodes.size>Ve&&n===Ve?se(Lc,{graph:t,draw:r}):
se(Mc,{graph:t,limit:Math.min(n,Un)})}function Lc({graph:e,draw:t}){let n=e.nodes.size<=Un&&e.edges.size<=Kr;return se("div",{class:"empty"},se("h2",null,e.nodes.
size.toLocaleString("en")," nodes and ",e.edges.size.toLocaleString("en")," edges"),se("p",{class:"dim"},Pn(e).slice(0,8).map(([r,s])=>`${s.toLocaleString("en")}\
 ${r}`).join(", ")),se("div",{class:"row"},se("button",{class:"framed",onClick:()=>t(Ve+1)},"Draw the ",Ve.toLocaleString("en")," with the most edges"),se("butt\
on",{class:"framed",onClick:()=>t(Un)},n?"Draw all":`Draw ${Un.toLocaleString("en")}`)))}function Mc({graph:e,limit:t}){let n=Va(()=>{let o=e.nodes.size<=t&&e.edges.
size<=Kr;return new Et(o?e:Io(e,t===Ve+1?Ve:t,Kr))},[e,t]);Ha(()=>{n.complete().catch(()=>{})},[n]);let r=n.graph.value,s=e.nodes.size-r.nodes.size;return se("d\
iv",{class:"view"},s>0&&se("p",{class:"notice dim"},"A sample: ",s.toLocaleString("en")," nodes with fewer edges are not drawn."),n.notice.value&&se("p",{class:"\
notice",role:"status"},n.notice.value),se(Rt,{graph:r,selected:n.selected.value,select:(o,a)=>{a?n.expand(o):n.select(o)},expand:o=>{n.expand(o)},hide:o=>n.hide(
o),panel:se(Mn,{exploration:n})}))}import{h as oe,useMemo as Jn,useState as Zr}from"../lib/preact.js";function Ka({data:e,withUids:t}){let n=Jn(()=>Tr(e),[e]),[r,s]=Zr(),o=(r&&n.find(i=>i.join()===r.join()))??No(e),a=Jn(()=>Oo(e,o,t,Se),[e,o.join(),t]);return oe(
Xr,{whole:a,path:o},n.length>1&&oe("select",{"aria-label":"List",value:o.join(`
`),onChange:i=>s(i.currentTarget.value.split(`
`))},n.map(i=>oe("option",{value:i.join(`
`)},i.join(" \u203A ")))))}function Xr({whole:e,path:t,children:n}){let[r,s]=Zr({column:-1,descending:!1}),[o,a]=Zr(""),i=Jn(()=>{let u=o?e.rows.filter(m=>m.some(
p=>Q(p).toLowerCase().includes(o.toLowerCase()))):e.rows;return{columns:e.columns,rows:r.column<0?u:Eo(u,r.column,r.descending)}},[e,r,o]),l=Jn(()=>({gridTemplateColumns:`${e.
columns.map((u,m)=>Ac(e,m)).join(" ")} 1fr`}),[e]),c=u=>s(r.column===u?{column:r.descending?-1:u,descending:!0}:{column:u,descending:!1}),d=oe("div",{role:"row",
class:"header",style:l},i.columns.map((u,m)=>{let p=r.column===m?r.descending?"descending":"ascending":void 0;return oe("div",{role:"columnheader",class:u.isNumber?
"number":"","aria-sort":p},oe("button",{onClick:()=>c(m)},u.name,p&&(r.descending?" \u2193":" \u2191")))}));return oe("div",{class:"view"},oe("div",{class:"tool\
s"},n,oe("input",{type:"search","aria-label":"Filter rows",placeholder:"Filter",value:o,onInput:u=>a(u.currentTarget.value)}),oe("span",{class:"dim"},i.rows.length.
toLocaleString("en")," rows"),oe("span",{class:"fill"}),oe("button",{onClick:()=>navigator.clipboard.writeText(Cr(i))},"Copy"),oe("button",{onClick:()=>it(`${t.
join("-")}.csv`,`\uFEFF${Cr(i)}`,"text/csv")},"CSV")),oe(Ct,{label:t.join(" \u203A "),count:i.rows.length,height:29,header:d,render:u=>oe("div",{role:"row",key:u,
"aria-rowindex":u+1,style:l},i.rows[u].map((m,p)=>oe("div",{role:"cell",class:i.columns[p].isNumber?"number":"",title:Q(m).length>40?Q(m):void 0},Q(m))))}))}function Ac({
columns:e,rows:t},n){let{name:r,isNumber:s}=e[n],o=t.slice(0,200).reduce((a,i)=>Math.max(a,Q(i[n]).length),r.length+2);return`${Math.min(n===e.length-1?720:360,
Math.max(64,24+o*(s?8.6:7.2)))}px`}import{h as es,useEffect as jc,useState as _c}from"../lib/preact.js";function Ya({started:e,cancel:t}){let[n,r]=_c(Date.now());jc(()=>{let o=setInterval(()=>r(Date.
now()),200);return()=>clearInterval(o)},[]);let s=(n-e)/1e3;return s<.2?null:es("div",{class:"notice",role:"status"},es("p",{class:"dim"},"Running",s>=2?` for ${Math.
floor(s)} s`:"","\u2026"),t&&s>=2&&es("button",{class:"framed",onClick:t},"Cancel"))}var Dc=["Graph","Table","JSON","Plan"],rn=Ic(void 0),ei=Za(()=>On(ve.value.result,Se)),gt=Za(()=>{let{result:e,plan:t}=ve.value;return e?rn.value??(ei.value[e.rows?
"nodes":"edges"].size>0?"Graph":"Table"):t?"Plan":rn.value??"Graph"});function ti(){let e=ve.value,{result:t,error:n,started:r,pending:s,message:o,plan:a}=e,i=gt.
value==="Plan"?a!==void 0:t!==void 0;return y("section",{class:"panel","aria-label":"Result"},y("div",{class:"head wrap"},y("div",{class:"views",role:"tablist",
"aria-label":"View"},Dc.map(l=>y("button",{role:"tab","aria-selected":gt.value===l,onClick:()=>rn.value=l},l))),y("span",{class:"fill"}),t&&y(qc,{result:t})),r&&
y(Ya,{started:r,cancel:ca}),n&&y(Fc,{error:n,text:e.text}),!n&&(s??t)?.warnings.map(l=>y("p",{class:"notice",role:"status",key:l},"Warning: ",l,".")),s&&y(Gc,{change:s}),
o&&y("p",{class:"notice",role:"status"},o),y("div",{class:`result ${n?"stale":""}`},i?y(Wc,{run:e}):!r&&!n&&!s&&!o&&y(Uc,null)))}function qc({result:e}){let t=ei.
value;return y("p",{class:"summary",role:"status"},t.nodes.size>0&&y("span",null,y("b",null,t.nodes.size.toLocaleString("en"))," nodes, ",y("b",null,t.edges.size.
toLocaleString("en"))," edges"," "),"in ",y("b",null,e.milliseconds.toFixed(1)," ms"))}function Fc({error:e,text:t}){let n=e instanceof B?e.line:0,r=e instanceof
B&&e.class==="exhausted",s=()=>{navigator.clipboard.writeText(`${e.message}

${t}

${navigator.userAgent}`)};return y("div",{class:"notice error",role:"alert"},y("p",null,e.message,r&&!J(t)&&`
Request less: add (first: 100) to the edge with the most results.`),n>0&&y("button",{onClick:()=>Bn(n)},"Go to line ",n),y("button",{onClick:s},"Copy report"))}
function Gc({change:e}){let t=Object.keys(e.uids).length;return y("div",{class:"notice",role:"status"},e.changes?y("p",null,"Nothing is saved yet (",e.changes,"\
)."):y("p",null,"This changes ",y("b",null,e.edges.toLocaleString("en"))," ",e.edges===1?"value or edge":"values and edges",e.predicates.length>0&&` of ${e.predicates.
join(", ")}`,t>0&&`, and adds ${t} ${t===1?"node":"nodes"}`,". Nothing is saved yet."),y("button",{class:"run",onClick:()=>{Fr(!0)}},"Change data"),y("button",{
onClick:()=>{Fr(!1)}},"Discard"))}function Wc({run:e}){let t=Xa(()=>Ce(e.text).tokens.some(o=>o.text==="uid"&&o.place==="body"&&o.role==="keyword"),[e.text]);if(gt.
value==="Plan")return y(Qa,{plan:e.plan,goToLine:Bn});let{data:n,plan:r,rows:s}=e.result;return s?.columns.length===0?null:s?y(zc,{result:e.result,rows:s}):gt.value===
"JSON"?y(nn,{data:n,withUids:t}):Object.values(n).every(o=>o.length===0)?y(ni,{result:e.result,text:e.text}):gt.value==="Graph"?y(Yr,{result:e.result,key:r}):y(
Ka,{data:n,withUids:t})}function zc({result:e,rows:t}){let n=Xa(()=>Ao(t),[t]);return gt.value==="JSON"?y(nn,{data:t,withUids:!0}):t.rows.length===0?y(ni,{result:e,
text:""}):gt.value==="Graph"?y(Yr,{result:e,key:e.plan}):y(Xr,{whole:n,path:["rows"],key:t.columns.join()})}function ni({result:e,text:t}){let n=Da(e.plan),{unknownPredicates:r}=e;
return y("div",{class:"empty"},y("h2",null,"Nothing found"),r.length>0&&y("p",null,"No predicate has the name ",r.join(", "),"."),Ua(t,N.value).map(s=>y("p",null,
y("code",null,s)," searches only values without a language. Write ",y("code",null,s,"@en")," for English, or ",y("code",null,s,"@.")," ","for any language.")),n&&
y("p",{class:"dim"},y("code",null,n.name)," is the first step without a result: ",n.operation,n.filter&&`, filter ${n.filter}`,"."),n?.line&&y("button",{class:"\
framed",onClick:()=>Bn(n.line)},"Go to line ",n.line))}function Uc(){let e=Fs(N.value);if(!Fe.value)return null;let t=n=>{ye(n),qe()};return y("div",{class:"emp\
ty"},y("h2",null,e.length>0?"Ask the database":"The database is empty"),y("p",{class:"dim"},e.length>0?"Write a query in DQL or Cypher, or begin with one of the\
se.":"Import a file in Data, write a mutation, or take the tour with an example."),e.map(({title:n,text:r})=>y("button",{class:"framed",onClick:()=>t(r)},n)),(e.
length===0||V.value.has("director.film"))&&y("a",{class:"button",href:"#tour"},"Take the tour, five minutes"))}var Hc=Jc(()=>re.value.text),ri;function Bn(e){let t=re.value.text.split(`
`),n=t.slice(0,e-1).reduce((s,o)=>s+o.length+1,0),r=/^\s*/.exec(t[e-1]??"")[0].length;ri?.select(n+r,n+(t[e-1]?.length??0))}function si(){let e=re.value,{error:t,
text:n,result:r}=ve.value,s=fn(e.text),o=J(e.text);Bc(()=>{o&&oa().catch(()=>{})},[o]);let a=n===e.text,i=ts(()=>{let d=Fe.value&&!s&&!o?za(e.text,N.value):[];return t instanceof
B&&a?[...d,...Zc(t,n)]:d},[t,e.text,N.value]),l=ts(()=>a&&r&&!t?Ia(r.plan,r.data):new Map,[r,a,t]);return Y("section",{class:"panel","aria-label":"Query"},Y(tn,
{text:Hc,label:"DQL or Cypher",cypher:{isCypher:J,keywords:tt},marks:i,counts:l,onChange:d=>jn({text:d}),onRun:()=>{qe()},suggest:(d,u)=>J(d)?Ga(d,u,N.value,en.
value):ys(d,u,N.value),explain:(d,u)=>J(d)?Wa(d,u,en.value):xs(d,u,N.value),onReady:d=>ri=d}),Y(Vc,null),Y("div",{class:"bar"},Y("button",{class:"run",onClick:()=>{
qe()}},s?"Preview":"Run"," ",Y("kbd",null,"Ctrl \u21B5")),!s&&Y("button",{onClick:()=>{rn.value="Plan",qe(!0)}},"Explain"),Y("span",{class:"fill"}),Y(Kc,null),Y(
Yc,null)),Y(Ba,{current:e.text,open:d=>ye(d.text,d.values)}))}function Vc(){let{text:e,values:t}=re.value,n=ts(()=>gn(e),[e]);return Y("div",{class:"parameters"},
n.map(({name:r,type:s,initial:o,required:a})=>Y("label",{key:r},Y("code",null,r),Y("input",{value:t[r]??"",placeholder:o,required:a,spellcheck:!1,inputMode:s===
"int"||s==="float"?"decimal":void 0,onInput:i=>jn({values:{...re.value.values,[r]:i.currentTarget.value}}),onKeyDown:i=>i.key==="Enter"&&!i.ctrlKey&&!i.metaKey&&
void qe()}),Y("span",{class:"small dim"},s))))}function Kc(){let{text:e,values:t}=re.value,n=Te.value.some(r=>r.text===e&&r.saved);return Y("button",{disabled:e.
trim()==="","aria-pressed":n,onClick:()=>{yn(e,t,!n)}},n?"Saved \u2605":"Save")}function Yc(){let[e,t]=Qc(""),n=da(re.value);return Y("button",{onClick:()=>{navigator.
clipboard.writeText(n).then(()=>t(n))}},e===n?"Copied":"Copy link")}function Zc(e,t){if(e.line===0)return[];if(J(t))return[{...Ss(t,e.line,e.column),severity:"e\
rror",message:e.message}];let r=t.split(`
`).slice(0,e.line-1).reduce((a,i)=>a+i.length+1,0),s=Math.max(0,Math.min(r+Math.max(0,e.column-1),t.length-1)),o=Ce(t).tokens.find(a=>a.from<=s&&s<a.to);return[
{from:o?.from??s,to:o?.to??s+1,severity:"error",message:e.message}]}function oi(){return Qn("main",{class:"query"},Qn("h1",{class:"hidden"},"Query"),Qn(si,null),Qn(ti,null))}import{h as k,signal as id,useEffect as bi,useMemo as ld,useState as Vn}from"../lib/preact.js";var ai=["string","int","float","bigfloat","bool","datetime","geo","password","float32vector","default","uid"];function ii(e){let t=["exact","hash","term","fullt\
ext","search","trigram","ngram","sha256"];return{string:t,default:t,datetime:["year","month","day","hour"]}[e]??(["int","float","bigfloat","bool","geo"].includes(
e)?[e]:[])}var Hn=e=>/^[\w.-]+$/.test(e)?e:`<${e}>`;function ns(e){let t=[e.tokenizer?.length?`@index(${e.tokenizer.join(", ")})`:"",e.reverse&&"@reverse",e.count&&
"@count",e.lang&&"@lang",e.unique?"@unique":e.upsert&&"@upsert",e.no_conflict&&"@noconflict",e.owns&&"@owns",e.crdt&&`@crdt(${e.crdt})`].filter(Boolean);return`${Hn(
e.predicate)}: ${e.list?`[${e.type}]`:e.type} ${t.map(n=>`${n} `).join("")}.`}function li(e){let t=(e.unique??[]).map(n=>`@unique(${n.map(Hn).join(", ")}) `).join(
"");return`type ${Hn(e.name)} ${t}{
${e.fields.map(n=>`  ${Hn(n.name)}
`).join("")}}`}import{h as O,useEffect as mi,useRef as ed,useState as sn}from"../lib/preact.js";import{signal as Xc}from"../lib/preact.js";async function ci(e,t){return(await w("/alter?dryRun=true",{type:"application/dql",body:e,signal:t})).data}async function di(e){await w("/alter?runInBackground=\
true",{type:"application/dql",body:e}),await $e(),ss()}async function ui(e,t){await w("/alter",{type:"application/json",body:JSON.stringify(e==="dropAttr"?{dropAttr:t}:
{dropOp:"TYPE",dropValue:t})}),await $e()}var rs=Xc(new Map);async function ss(){for(;;){let[e]=await w("/health").catch(()=>[]),t=new Map((e?.indexing??[]).map(
n=>[n,0]));for(let n of e?.builds??[])t.set(n.predicate,n.done);if(rs.value=t,t.size===0)return;await new Promise(n=>setTimeout(n,500))}}async function pi(e){let t=new Map;
for(let n=0;n<e.length;n+=50){let r=e.slice(n,n+50),s=r.map((a,i)=>`p${i}(func: has(${R(a.predicate)}${a.lang?"@.":""})) { count(uid) }`),o=await ge(`{ ${s.join(
`
`)} }`,{timeout:"2s"}).catch(()=>{});o&&r.forEach((a,i)=>t.set(a.predicate,Number(o.data[`p${i}`]?.[0]?.count??0)))}return t}function fi({edited:e,close:t}){let[n,r]=sn("predicate"in e?e.predicate:void 0),s="text"in e?e.text:ns(e.predicate),[o,a]=sn(s),[i,l]=sn(),[c,d]=sn(""),u="predi\
cate"in e&&e.isNew,m="title"in e?e.title:u?"New predicate":`Change ${e.predicate.predicate}`,p="predicate"in e&&!u?Je($r,e.predicate.predicate):Je($r);mi(()=>{if(l(
void 0),d(""),!p||o===s||n?.predicate==="")return;let P=new AbortController,H=setTimeout(()=>{ci(o,P.signal).then(Ze=>{l(Ze),de.value={kind:"previewed",subject:o}},
Ze=>!P.signal.aborted&&d(Ze.message))},150);return()=>{clearTimeout(H),P.abort()}},[o]);let S=P=>{let H={...n,...P};P.type&&Object.assign(H,{tokenizer:[],lang:H.
lang&&H.type==="string",reverse:H.reverse&&H.type==="uid",owns:H.owns&&H.type==="uid",list:H.list&&H.type!=="bool"&&H.type!=="password"}),r(H),a(ns(H))},$=()=>{
di(o).then(()=>t(e),P=>d(P.message))},L=ed(null);mi(()=>{L.current?.scrollIntoView({block:"nearest"}),L.current?.contains(document.activeElement)||L.current?.focus()},
[]);let v=i?.predicates.find(P=>P.refusal);return O("section",{class:"panel change",ref:L,tabIndex:-1,"aria-label":m},O("div",{class:"head"},O("h2",null,m),O("s\
pan",{class:"fill"}),!u&&p&&O(rd,{edited:e,close:()=>t(e),fail:d}),O("button",{"aria-label":"Close",onClick:()=>t(e)},"\xD7")),O("div",{class:"form"},n&&O(nd,{predicate:n,
isNew:u,change:S}),O("textarea",{class:"mono","aria-label":"Schema text",rows:n?1:8,value:o,spellcheck:!1,onInput:P=>{a(P.currentTarget.value),r(void 0)}}),O("d\
iv",{class:"row wrap",role:"status"},c&&O("p",{class:"bad"},c),v&&O("p",{class:"bad"},v.refusal," ",v.node&&O("a",{href:`#explore?node=${v.node}`},"Show the nod\
e")),!p&&O("p",{class:"dim"},"You may read this definition, but not change it."),i&&!v&&O("p",{class:"dim"},td(i))),O("div",{class:"row"},O("button",{class:"run",
disabled:!i||v!==void 0||!p,onClick:$},"Apply"),O("button",{onClick:()=>{navigator.clipboard.writeText(o)}},"Copy text"))))}function td({predicates:e,types:t,seconds:n}){
let r=e.reduce((o,a)=>o+a.values,0);if(e.length===0&&t.length===0)return"This changes nothing.";let s=e.flatMap(o=>o.builds??[]);return r===0?"This takes effect\
 immediately.":`Reads ${r.toLocaleString("en")} values${s.length>0?` to build ${s.join(", ")}`:""}, in ${Ut(n)}. Queries and changes continue.`}function nd({predicate:e,
isNew:t,change:n}){let r=Gn(),s=ii(e.type),o=e.tokenizer??[],a=c=>e.type==="datetime"?[]:o.filter(d=>d!==c),i=c=>n({tokenizer:o.includes(c)?a(c):[...a(c),c]}),l=(c,d)=>O(
"label",{class:"row"},O("input",{type:"checkbox",checked:!!e[c],onChange:()=>n({[c]:!e[c]})}),d);return O("div",{class:"row wrap choices-row"},t&&O("label",{class:"\
row"},"Name ",O("input",{class:"mono",ref:r,value:e.predicate,onInput:c=>n({predicate:c.currentTarget.value})})),O("label",{class:"row"},"Type"," ",O("select",{
value:e.type,onChange:c=>n({type:c.currentTarget.value})},ai.map(c=>O("option",null,c)))),!["bool","password"].includes(e.type)&&l("list","list"),e.type==="stri\
ng"&&!e.list&&l("lang","languages"),e.type==="uid"?[l("reverse","reverse"),l("count","count")]:null,s.length>0&&O("fieldset",{class:"row wrap"},O("legend",null,
"Index"),s.map(c=>O("label",{class:"row"},O("input",{type:"checkbox",checked:o.includes(c),onChange:()=>i(c)}),c))),o.length>0&&l("unique","unique"))}function rd({
edited:e,close:t,fail:n}){let[r,s]=sn(),o="predicate"in e?e.predicate.predicate:/^type <?([^>\s{]+)/.exec(e.text)?.[1]??"",a="text"in e;if(o===""||"title"in e&&
e.title==="New type")return null;if(r===void 0)return O("button",{class:"danger",onClick:()=>s("")},"Drop\u2026");let i=()=>{ui(a?"dropType":"dropAttr",o).then(
t,l=>n(l.message))};return O("span",{class:"row"},O("input",{"aria-label":`Type ${o} to delete it${a?"":" with all its data"}`,placeholder:`Type ${o}`,value:r,onInput:l=>s(
l.currentTarget.value)}),O("button",{class:"danger",disabled:r!==o,onClick:i},"Drop ",a?"the type":"it with all data"))}import{h as Ke,useEffect as sd,useState as os}from"../lib/preact.js";var od="no type";async function ad(e){let t=e.flatMap(a=>a.fields.filter(i=>V.value.get(i.name)?.type==="uid").map(i=>[a.name,i.name])),n=t.map(([a,i],l)=>{let[
c,d]=[R(i),V.value.get(i).list?"(first: 5)":""];return`e${l}(func: type(${R(a)}), first: 50) @filter(has(${c})) { to: ${c} ${d} { uid dgraph.type } }`}),r=n.length>
0?(await ge(`{ ${n.join(`
`)} }`,{timeout:"10s"})).data:{},s=new Map;for(let[a,[i,l]]of t.entries()){let c=(r[`e${a}`]??[]).flatMap(d=>Qe(d.to));for(let d of new Set(c.flatMap(u=>u["dgra\
ph.type"]??[od]))){let u=s.get(`${i} ${d}`);s.set(`${i} ${d}`,{from:i,to:d,name:u?`${u.name}, ${l}`:l})}}let o=[...e.map(a=>a.name),...[...s.values()].map(a=>a.
to)];return{nodes:new Map(o.map(a=>[a,{uid:a,label:a,type:a,edge:""}])),edges:s}}function gi({edit:e}){let{types:t}=N.value,[n,r]=os(),[s,o]=os(""),[a,i]=os();if(sd(
()=>{ad(t).then(r,d=>o(d.message))},[t]),!n||t.length===0)return Ke("p",{class:"empty dim"},s||(n?"The schema has no types to draw.":"Loading\u2026"));let l=t.find(
d=>d.name===a),c=l&&Ke("aside",{class:"node","aria-label":"Selected type"},Ke("h2",{class:"cut"},l.name),Ke("dl",null,l.fields.map(({name:d})=>Ke("div",null,Ke(
"dt",null,d),Ke("dd",null,[...n.edges.values()].filter(u=>u.from===l.name&&u.name.split(", ").includes(d)).map(u=>`\u2192 ${u.to}`).join(" ")||V.value.get(d)?.type)))));
return Ke(Rt,{graph:n,selected:a?[a]:[],select:i,expand:()=>l&&e(l),panel:c})}var xe=id(void 0),cd={predicate:{predicate:"",type:"string"},isNew:!0},vi=e=>xe.value={title:`Type ${e.name}`,text:li(e)},dd=e=>{xe.value===e&&(xe.value=void 0)};
function yi(){let[e,t]=Vn(""),[n,r]=Vn("List"),[s,o]=Vn(new Map),[a,i]=Vn(new Map),{predicates:l,types:c}=N.value;bi(()=>{ss()},[]),bi(()=>{pi(l).then(o,()=>{}),
kr().then(u=>i(new Map(u.map(m=>[m.predicate,m.bytes??0]))),()=>{})},[l]);let d=ld(()=>l.filter(u=>u.predicate.toLowerCase().includes(e.toLowerCase())),[l,e]);return k(
"main",{class:`schema ${xe.value?"editing":""}`},k("section",{class:"panel","aria-label":"Predicates"},k("div",{class:"head"},k("h1",null,"Schema"),k("div",{class:"\
views",role:"tablist","aria-label":"View"},["List","Graph"].map(u=>k("button",{role:"tab","aria-selected":n===u,onClick:()=>r(u)},u))),k("input",{type:"search",
hidden:n!=="List","aria-label":"Find a predicate",placeholder:"Find a predicate",value:e,onInput:u=>t(u.currentTarget.value)}),k("span",{class:"dim"},l.length,"\
 predicates"),k("span",{class:"fill"}),k("button",{class:"framed",onClick:()=>xe.value=cd},"New predicate")),n==="Graph"&&k(gi,{edit:vi}),k("div",{class:"scroll",
hidden:n!=="List",tabIndex:0,role:"region","aria-label":"List of predicates"},k("table",{class:"list"},k("thead",null,k("tr",null,k("th",null,"Predicate"),k("th",
null,"Type"),k("th",null,"Index"),k("th",null,"Other"),k("th",{class:"number"},"Nodes"),k("th",{class:"number"},"Size"))),k("tbody",null,d.map(u=>k(ud,{key:u.predicate,
predicate:u,count:s.get(u.predicate),bytes:a.get(u.predicate)})))),l.length===0&&k("p",{class:"empty dim"},"The database has no predicates yet. The first write \
defines them, or a new one here."))),k("section",{class:"panel types","aria-label":"Types"},k("div",{class:"head"},k("h2",null,"Types"),k("span",{class:"fill"}),
k("button",{onClick:()=>xe.value={title:"New type",text:`type Name {
  
}`}},"New type")),k("ul",{class:"scroll"},c.map(u=>k("li",{key:u.name},k("button",{onClick:()=>vi(u)},u.name),k("ul",null,u.fields.map(m=>k("li",{class:"mono"},
m.name))))),c.length===0&&k("li",{class:"dim"},"A type is a list of predicates. It gives nodes a colour, and expand(_all_) its meaning."))),xe.value&&k(fi,{key:JSON.
stringify(xe.value),edited:xe.value,close:dd}))}function ud({predicate:e,count:t,bytes:n}){let r=rs.value.get(e.predicate),s=xe.value&&"predicate"in xe.value&&xe.
value.predicate===e,o=[e.reverse&&"reverse",e.count&&"count",e.unique?"unique":e.upsert&&"upsert",e.no_conflict&&"noconflict",e.owns&&"owns"].filter(Boolean);return k(
"tr",{class:s?"on":""},k("td",null,k("button",{class:"mono",onClick:()=>xe.value={predicate:e,isNew:!1}},e.predicate)),k("td",null,e.list?`[${e.type}]`:e.type,e.
lang&&"@"),k("td",null,e.tokenizer?.join(" "),r!==void 0&&k("progress",{"aria-label":`Index of ${e.predicate}`,value:r})),k("td",{class:"dim"},o.join(" ")),k("t\
d",{class:"number"},t?.toLocaleString("en")),k("td",{class:"number"},n?Z(n):""))}import{h as ke,useState as gd}from"../lib/preact.js";async function hi(){await w("/v1/example",{method:"POST",type:"application/json",body:"{}"}),await $e()}import{computed as pd,effect as md,signal as fd}from"../lib/preact.js";var Kn=e=>()=>{ye(e),ue.value="editor",F("query")},as=e=>ve.value.result?.data[e]??[],Yn=(e,t)=>de.value?.kind===e&&de.value.subject.includes(t),_e=[{title:"Ask",
text:"A query names the fields that you want. The result has the same shape.",action:{label:"Write a query",run:Kn(`# Who directed the most films?
{
  var(func: has(director.film)) { n as count(director.film) }
  prolific(func: uid(n), orderdesc: val(n), first: 3) {
    name@en
    films: val(n)
  }
}
`)},tasks:[{text:"Run it with Ctrl Enter, and open Table.",isDone:()=>as("prolific").length>0},{text:"Change first: 3 to 5, and run it again.",isDone:()=>as("pr\
olific").length>=5}]},{title:"See",text:"Edges lead from node to node. Nested braces follow them, and a tilde follows an edge backwards.",action:{label:"Write t\
he next query",run:Kn(`# What became of Kurosawa's films?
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
`)},tasks:[{text:"Run it, and open Graph.",isDone:()=>as("kurosawa").length>0},{text:"Click on a node, or go to the graph with Tab and press an arrow key. The p\
anel shows everything about the node.",isDone:()=>de.value?.kind==="selected"}]},{title:"Walk",text:"You need no query to look around. Explore begins with one n\
ode, and each click adds neighbours.",action:{label:"Open Explore",run:()=>F("explore")},tasks:[{text:"Find \u201CJohn Sturges\u201D, and show his films: press E, or clic\
k on director.film.",isDone:()=>Yn("expanded","John Sturges")},{text:"Which actors played for him and for Sergio Leone? Find \u201CSergio Leone\u201D, and ask how he is c\
onnected to John Sturges.",isDone:()=>Yn("connected","Sergio Leone")&&Yn("connected","John Sturges")}]},{title:"Change",text:"A change is written as facts: subj\
ect, predicate, object. This one adds you as a critic with a rating for a film.",action:{label:"Write the change",run:Kn(`# Rate a film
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
`)},tasks:[{text:"Preview it with Ctrl Enter. Nothing is saved until you press Change data.",isDone:()=>/^Saved/.test(ve.value.message??"")},{text:"Press Ctrl K\
, and find \u201CYou\u201D in the graph.",isDone:()=>Yn("selected","You")}]},{title:"Look inside",text:"The plan shows what a query costs, and which index it us\
es.",action:{label:"Write a search",run:Kn(`# Films with both words
{
  q(func: allofterms(name@en, "apollo men")) {
    name@en
    directed_by { name@en }
  }
}
`)},tasks:[{text:"Run it, and open Plan. The first step searches \u201Cby index\u201D.",isDone:()=>ve.value.text.includes("allofterms")&&ve.value.result!==void 0},
{text:"In Schema, choose name, and remove the index term. Do not apply it: without this index, the server would refuse the query.",isDone:()=>de.value?.kind==="\
previewed"&&de.value.subject.startsWith("name:")&&!de.value.subject.includes("term")}]}],wi="dragg.tour",bt=fd(JSON.parse(localStorage.getItem(wi)??"null")??{chapter:-1,
done:[]});bt.subscribe(e=>localStorage.setItem(wi,JSON.stringify(e)));var is=pd(()=>_e[bt.value.chapter]);function on(e){de.value=void 0,bt.value={chapter:e<_e.
length?e:-1,done:[]}}md(()=>{let e=is.value,{chapter:t,done:n}=bt.value,r=e?.tasks.map((s,o)=>n[o]===!0||(o===0||n[o-1]===!0)&&s.isDone())??[];r.some((s,o)=>s!==
(n[o]??!1))&&(bt.value={chapter:t,done:r})});function xi(){let[e,t]=gd(""),n=V.value.has("director.film"),r=o=>{on(o);let{action:a}=_e[o];a?a.run():F("query")},s=()=>{t("Loading\u2026"),hi().then(()=>r(0),
o=>t(o.message))};return ke("main",null,ke("section",{class:"panel","aria-label":"Tour"},ke("div",{class:"empty"},ke("h1",null,"From zero to your own query in f\
ive minutes"),n?ke("p",null,"Each step happens on the real pages. You can leave at any time."):ke("p",null,"The tour uses an example with about 1,150 films, the\
ir directors and some actors."," ",N.value.predicates.length>0&&"It adds them to your database, with the predicates that the page Schema then shows."),ke("ol",{
class:"chapters"},_e.map((o,a)=>ke("li",null,ke("button",{disabled:!n,onClick:()=>r(a)},a+1,". ",o.title),ke("span",{class:"dim"},o.text)))),n?ke("button",{class:"\
run",onClick:()=>r(0)},"Start"):ke("button",{class:"run",onClick:s},"Load the example and start"),e&&ke("p",{role:"status"},e))))}import{h as me}from"../lib/preact.js";var Zn=async(e,t={})=>(await w("/admin",{type:"application/json",body:JSON.stringify({query:e,variables:t})})).data,ki=async()=>q.value?Zn("{ users: queryUser {\
 name groups { name } } groups: queryGroup { name rules { predicate permission } } }"):null,ls=(e,t)=>Zn(`mutation ($input: [Add${e}Input!]!) { add${e}(input: $\
input) { __typename } }`,{input:[t]}),jt=(e,t,n)=>Zn(`mutation ($input: Update${e}Input!) { update${e}(input: $input) { __typename } }`,{input:{filter:{name:{eq:t}},
...n}}),$i=(e,t)=>Zn(`mutation ($name: String!) { delete${e}(filter: { name: { eq: $name } }) { msg } }`,{name:t});var cs=["none","alter","write","write, alter","read","read, alter","read, write","read, write, alter"];function Si(){let e=ee(ki,10),{value:t,act:n}=e,[r,s]=[t?.
users.map(d=>d.name)??[],t?.groups.map(d=>d.name)??[]],o=(d,u,m)=>me("span",{class:"item"},d,Ue.value&&me("button",{"aria-label":`Remove ${d} from ${u}`,onClick:()=>confirm(
`Remove ${d} from ${u}?`)&&n(m)},"\xD7")),a=(d,u)=>r.includes(d)?jt("User",d,{set:{password:u}}):Promise.reject(new Error(`There is no user ${d}.`)),i=(d,u)=>Ue.
value&&u!==(d==="User"?"groot":"guardians")&&me(ot,{name:u,effect:"This cannot be undone.",remove:()=>n(()=>$i(d,u))}),l=t?.users.map(({name:d,groups:u})=>[d,u?.
map(m=>o(m.name,d,()=>jt("User",d,{remove:{groups:[m]}}))),i("User",d)]),c=t?.groups.map(({name:d,rules:u})=>[d,d==="guardians"?"everything":u?.map(m=>o(`${m.predicate}\
: ${cs[m.permission]}`,d,()=>jt("Group",d,{remove:{rules:[m.predicate]}}))),i("Group",d)]);return t===null?me(ce,{title:"Users",live:e},me("p",{class:"panel not\
ice"},"The database has no access control, and so no users. The flag --access turns it on.")):me(ce,{title:"Users",live:e},me(be,{title:"Users",columns:["Name",
"Groups","Action"],rows:l,empty:"None."},Ue.value?[me(De,{action:"Add user",act:n,fields:[["Name",""],["Password",""]],change:(d,u)=>ls("User",{name:d,password:u})}),
me(De,{action:"Add to group",act:n,fields:[["User",["",...r]],["Group",["",...s]]],change:(d,u)=>jt("User",d,{set:{groups:[{name:u}]}})}),me(De,{action:"Set pas\
sword",act:n,fields:[["User",""],["Password",""]],change:a})]:me("p",{class:"notice dim"},"Only guardians see and change other users.")),me(be,{title:"Groups",columns:[
"Name","Permissions","Action"],rows:c,empty:"None."},Ue.value&&[me(De,{action:"Add group",act:n,fields:[["Name",""]],change:d=>ls("Group",{name:d})}),me(De,{action:"\
Set permission",act:n,fields:[["Group",["",...s]],["Predicate","name, or dgraph.all"],["Permission",["",...cs.slice(1)]]],change:(d,u,m)=>jt("Group",d,{set:{rules:[
{predicate:u,permission:cs.indexOf(m)}]}})})]))}import{Fragment as Oi,h as _}from"../lib/preact.js";import{h as vt}from"../lib/preact.js";var bd={query:"M4 5l4 5-4 5M10 15h6",graphql:"M10 3l6 3.5v7L10 17l-6-3.5v-7zM10 3L4 13.5h12z",explore:"M5 6a2 2 0 1 0 .01 \
0M15 5a2 2 0 1 0 .01 0M11 15a2 2 0 1 0 .01 0M7 8h6M6 10l4 5M14 9l-2 6",schema:"M3 5h14M3 10h14M3 15h9",data:"M4 5c0-2.7 12-2.7 12 0s-12 2.7-12 0v10c0 2.7 12 2.7\
 12 0V5M4 10c0 2.7 12 2.7 12 0",cluster:"M4 4h12v5H4zM4 11h12v5H4zM7 6.5h.1M7 13.5h.1",tour:"M10 3l2 5 5 2-5 2-2 5-2-5-5-2 5-2z"},Ti=({name:e})=>vt("svg",{viewBox:"\
0 0 20 20","aria-hidden":"true"},vt("path",{d:bd[e]})),Ni=()=>vt("svg",{viewBox:"0 0 24 24","aria-hidden":"true"},vt("path",{d:"M5 4h6.5a8 8 0 0 1 0 16H5z"}),vt(
"circle",{cx:"5",cy:"4",r:"2.4"}),vt("circle",{cx:"5",cy:"20",r:"2.4"}),vt("circle",{cx:"19.5",cy:"12",r:"2.4"}));import{h as yt,signal as vd,useEffect as ds,useMemo as yd,useRef as hd,useState as us}from"../lib/preact.js";var _t=vd(!1);function Ci({entries:e,find:t}){let n=hd(
null),[r,s]=us(""),[o,a]=us([]),[i,l]=us(0),c=yd(e,[]),d=r.trim().toLowerCase(),m=[...c.filter($=>`${$.label} ${$.detail}`.toLowerCase().includes(d)).slice(0,o.
length>0?8:50),...o];ds(()=>n.current?.showModal(),[]),ds(()=>{l(0);let $=setTimeout(()=>{(d.length>1?t(r).catch(()=>[]):Promise.resolve([])).then(a)},80);return()=>clearTimeout(
$)},[r]),ds(()=>document.getElementById(`found-${i}`)?.scrollIntoView({block:"nearest"}),[i]);let p=$=>{$&&(n.current?.close(),$.open())},S=$=>{let L={ArrowDown:1,
ArrowUp:-1}[$.key];if(L)l((i+L+m.length)%Math.max(m.length,1));else if($.key==="Enter")p(m[i]);else return;$.preventDefault()};return yt("dialog",{class:"palett\
e",ref:n,"aria-label":"Find",onClose:()=>_t.value=!1,onClick:$=>$.target===$.currentTarget&&n.current?.close()},yt("input",{role:"combobox","aria-expanded":"tru\
e","aria-controls":"found","aria-activedescendant":`found-${i}`,"aria-label":"Find a node, page or command",placeholder:"Find a node, page or command",value:r,onInput:$=>s(
$.currentTarget.value),onKeyDown:S}),yt("ul",{id:"found",role:"listbox","aria-label":"Found"},m.map(($,L)=>yt("li",{id:`found-${L}`,role:"option","aria-selected":L===
i,onClick:()=>p($)},yt("b",{class:"cut"},$.label),yt("span",null,$.detail))),m.length===0&&yt("li",{role:"option","aria-selected":"false"},"Nothing found")))}function Pi({pages:e,current:t,tabs:n,addTab:r,children:s}){let o=Me.value?Pe.value.length>0?Bt(Pe.value):"":"no response";return _(Oi,null,Me.value?Pe.value.length>
0&&_(ro,{all:Pe.value}):_("div",{class:"strip",role:"alert"},_("b",null,"No response from ",location.host,".")," Your text is kept. Trying again every second."),
_("nav",{class:"pages","aria-label":"Pages"},_("a",{class:"logo",href:"#query","aria-label":"Dragg"},_(Ni,null)),e.map(({name:a,title:i})=>_(Oi,{key:a},a==="tou\
r"&&_("span",{class:"fill"}),_("a",{href:`#${a}`,"aria-current":t===a?"page":void 0},_(Ti,{name:a}),i)))),_("header",{class:"top"},_("ul",{class:"tabs","aria-la\
bel":"Open queries"},n.map(a=>_("li",{class:a.isCurrent?"on":""},_("button",{class:"cut","aria-current":a.isCurrent?"true":void 0,onClick:a.open},a.name),n.length>
1&&_("button",{class:"close","aria-label":`Close ${a.name}`,onClick:a.close},"\xD7")))),_("button",{"aria-label":"New query",onClick:r},"+"),_("span",{class:"fi\
ll"}),_("button",{class:"find",onClick:()=>_t.value=!0},"Find a node, page or command ",_("kbd",null,"Ctrl K")),q.value&&_("button",{onClick:Os},"Log out ",q.value.
user),_("span",{class:`status ${o&&"lost"}`},_("i",null),_("span",null,location.hostname,", ",o||"connected"))),s)}import{h as Ye,signal as wd,useEffect as xd,useRef as kd}from"../lib/preact.js";var an=wd(!1),$d=[["Ctrl K","Find a node, page, predicate, saved query or comman\
d"],["Ctrl Enter","Run the query"],["Ctrl Space","Suggest words"],["Ctrl /","Turn lines into comments"],["Arrows","In a graph: follow an edge in that direction"],
["E or Enter","In a graph: show the neighbours of the selected node"],["H","In a graph: hide the selected node"],["+ \u2212 F","In a graph: zoom, and show every\
thing"],["Esc","Close, or select nothing"]];function Ei(){let e=kd(null);return xd(()=>e.current?.showModal(),[]),Ye("dialog",{ref:e,"aria-label":"Keys",onClose:()=>an.
value=!1},Ye("div",{class:"body"},Ye("h2",null,"Keys"),Ye("dl",{class:"keys"},$d.map(([t,n])=>[Ye("dt",null,t),Ye("dd",null,n)])),Ye("form",{method:"dialog",class:"\
row"},Ye("button",{class:"framed"},"Close"))))}import{h as fe,useRef as Sd}from"../lib/preact.js";function Ri(){let e=Sd(null),t=is.value;if(!t)return null;let{chapter:n,done:r}=bt.value,s=t.tasks.every((i,l)=>r[l]),o=n===_e.length-1,a=()=>{on(n+1),e.current?.
focus()};return fe("aside",{class:"tour panel","aria-label":"Tour"},fe("div",{class:"head"},fe("span",{class:"dim"},n+1," of ",_e.length),fe("span",{class:"fill"}),
fe("button",{"aria-label":"Leave the tour",onClick:()=>on(_e.length)},"\xD7")),fe("div",{class:"steps",role:"status"},fe("h2",null,t.title),fe("p",null,t.text),
t.action&&fe("button",{class:"framed",ref:e,onClick:t.action.run},t.action.label),fe("ol",null,t.tasks.map((i,l)=>fe("li",{class:r[l]?"done":""},fe("i",{"aria-l\
abel":r[l]?"Done":"To do",role:"img"},r[l]?"\u2713":l+1),fe("span",null,i.text)))),fe("button",{class:s?"run":"",onClick:a},o?"Finish":s?`Next: ${_e[n+1].title}`:
"Skip this step")))}var ln=[{name:"query",title:"Query",page:oi},{name:"graphql",title:"GraphQL",page:Ma},{name:"explore",title:"Explore",page:ma},{name:"schema",title:"Schema",page:yi},
{name:"data",title:"Data",page:Yo},{name:"cluster",title:"Cluster",page:wo},{name:"tour",title:"Tour",page:xi}],Li=[{name:"queries",title:"Queries",page:_a},{name:"\
backups",title:"Backups",page:ba},{name:"feeds",title:"Feeds",page:va},{name:"adapters",title:"Adapters",page:Qs},{name:"users",title:"Users",page:Si}];function Od(){
let e=[...ln,...Li,{name:"node",title:"Node",page:ja}].find(n=>n.name===le.value.page)??ln[0];Cd(()=>{document.title=`${e.name==="query"?qr(re.value):e.title} \xB7\
 Dragg`});let t=K.value.map(n=>({name:qr(n),isCurrent:e.name==="query"&&n.id===re.value.id,open:()=>{He.value=n.id,F("query")},close:()=>la(n.id)}));return ht(Pi,
{pages:ln,current:ln.includes(e)?e.name:"cluster",tabs:t,addTab:Mi},st.value?ht(Aa,null):ht(e.page,null),ht(Ri,null),an.value&&ht(Ei,null),_t.value&&ht(Ci,{entries:Pd,
find:Ed}))}function Mi(){ye(""),F("query")}function Pd(){let e=[["Run the query","Ctrl \u21B5",()=>{qe()}],["New query","",Mi],["Show all keys","?",()=>an.value=
!0],["Light theme","",()=>at.value="light"],["Dark theme","",()=>at.value="dark"],["Theme of the system","",()=>at.value="system"]],t=Te.value.filter(r=>r.saved).
map(r=>({label:Ie(r.text),detail:"saved query",open:()=>(ye(r.text,r.values),F("query"))})),n=N.value.predicates.map(r=>({label:r.predicate,detail:dn(r),open:()=>(ye(
gr(r.predicate)),F("query"))}));return[...[...ln,...Li].map(({name:r,title:s})=>({label:s,detail:"page",open:()=>F(r)})),...e.map(([r,s,o])=>({label:r,detail:s||
"command",open:o})),...t,...n]}async function Ed(e){return(await vn(e)).map(({uid:n,label:r,type:s})=>({label:r,detail:s||n,open:()=>(ue.value="graph",F("explor\
e",{node:n}))}))}addEventListener("keydown",e=>{(e.ctrlKey||e.metaKey)&&e.key.toLowerCase()==="k"&&(e.preventDefault(),_t.value=!0);let t=e.composedPath()[0];e.
key==="?"&&!t.isContentEditable&&!/^(INPUT|TEXTAREA|SELECT)$/.test(t.tagName)&&(an.value=!0)});function Ai(){let{page:e,parameters:t}=le.value,n=t.get("text");e!==
"query"||n===null||(ye(n,JSON.parse(t.get("values")??"{}")),hn("query"))}Ai();addEventListener("hashchange",Ai);Nd(ht(Od,null),document.body);Ws();Td(()=>{!Me.value||
st.value&&!q.value||($e().catch(()=>{}),vo().catch(()=>{}))});so();
