import{effect as hd,h as vt,render as wd,useEffect as xd}from"../lib/preact.js";var b=(e,t)=>({form:e,text:t}),Ye={pagerank:b("pagerank(p, iterations: 20, damping: 0.85)","The nodes of the edges p, the most important first."),components:b("\
components(p)","The nodes of the edges p, each with the smallest uid that is connected to it."),strong_components:b("strong_components(p)","Like components, for\
 nodes that reach each other in the direction of p."),label_propagation:b("label_propagation(p, iterations: 10)","Communities, by the most frequent label of the\
 neighbors."),louvain:b("louvain(p, resolution: 1)","Communities with many edges p inside, and few between them."),triangles:b("triangles(p)","The nodes of the \
edges p, each with its number of triangles."),clustering:b("clustering(p)","The nodes of the edges p, each with the fraction of its pairs of neighbors that have\
 an edge."),distances:b("distances(p, from: 0x1)","The nodes that the edges p reach from a start, the nearest first."),jaccard:b("jaccard(p, from: 0x1)","The no\
des that share targets of the edges p with a start, the most similar first."),betweenness:b("betweenness(p, samples: 100)","The nodes of the edges p, each with \
the number of shortest paths through it.")},Oi=[["nodes",b("nodes: type(T)","Only these nodes belong to the graph, also without edges."),Object.keys(Ye)],["weig\
ht",b("weight: f","The facet with the weights of the edges."),["pagerank","label_propagation","louvain","distances"]],["directed",b("directed: false","Whether t\
he direction of edges matters."),["pagerank","clustering","distances","betweenness","jaccard"]],["iterations",b("iterations: 20","The maximum number of iteratio\
ns."),["pagerank","label_propagation","louvain"]],["damping",b("damping: 0.85","The part of its rank that a node passes on."),["pagerank"]],["resolution",b("res\
olution: 1","A higher value finds smaller communities."),["louvain"]],["from",b("from: uid(v)","The start."),["distances","pagerank","jaccard"]],["depth",b("dep\
th: 3","The maximum number of edges from the start."),["distances"]],["samples",b("samples: 100","Estimates the result from the paths of so many nodes."),["betw\
eenness"]]],is=e=>Object.fromEntries(Oi.filter(t=>t[2].includes(e)).map(t=>[t[0],t[1]])),jt={eq:b("eq(p, a, b)","Nodes whose p equals one of the values."),has:b(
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
)","Nodes whose polygon contains a point."),intersects:b("intersects(p, [[\u2026]])","Nodes whose polygon overlaps another one.")},Vn={first:b("first: 10","Only\
 the first nodes."),offset:b("offset: 10","Skips nodes."),after:b("after: 0x2a","Only nodes with a greater uid, or those after a cursor()."),orderasc:b("orderas\
c: p","Sorts by a predicate, the smallest first."),orderdesc:b("orderdesc: p","Sorts by a predicate, the largest first.")},Kn={"@filter":b("@filter(\u2026)","Ke\
eps the nodes that fulfil a condition."),"@cascade":b("@cascade","Omits nodes that lack one of the fields."),"@normalize":b("@normalize","Returns one flat objec\
t for each path, with the fields that have another key."),"@recurse":b("@recurse(depth: 3)","Requests the same fields again below every edge."),"@groupby":b("@g\
roupby(p)","Groups nodes by a value."),"@facets":b("@facets","Returns the facets of an edge.")},Yn={uid:b("uid","The uid of the node."),count:b("count(p)","The \
number of values or edges."),expand:b("expand(_all_)","Every field of the node's types."),val:b("val(x)","The value of a variable for the node."),score:b("score\
()","The score that the search or algorithm of the block has computed."),cursor:b("cursor()","The position of the node in the order of its list, for after."),math:b(
"math(a + b)","A value that is computed from variables.")},yt=["int","float","bigfloat","exact","year","month","day","hour","bool"],Pi={lt:yt,le:yt,ge:yt,gt:yt,
between:yt,eq:[...yt,"hash","term","fulltext","search","ngram","sha256"],anyofterms:["term"],allofterms:["term"],anyoftext:["fulltext","search"],alloftext:["ful\
ltext","search"],search:["search"],ngram:["ngram"],regexp:["trigram"],match:["trigram"],near:["geo"],within:["geo"],contains:["geo"],intersects:["geo"]};function sn(e,t){
let n=Pi[e];return!n||n.some(r=>t.includes(r))?void 0:n}var Ei=[["comment",/#[^\n]*/y],["string",/"(?:[^"\\\n]|\\.)*"?/y],["variable",/\$\w*/y],["spread",/\.\.\.\s*\w*/y],["directive",/@(?=filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if|lang|index|reverse|count|upsert)\w+/y],
["language",/@[\w:.*-]*/y],["number",/-?\d+(?:\.\d+)?(?![\w.])/y],["word",/<~?[^>\n]*>?|~?<[^>\n]*>?|~?[\p{L}_][\p{L}\p{N}_.-]*|~|0x[0-9a-fA-F]+|\d[\w-]*/uy]],_t=new Set(
["has","eq","lt","le","gt","ge","between","anyofterms","allofterms","anyoftext","alloftext","ngram","regexp","match","near","within","contains","intersects","ui\
d_in","checkpwd","count","similar_to","nearest","search","highlight"]),ls=new Set(["uid","type","val","math","min","max","sum","avg","expand","len","distance","\
score","cursor","fuse"]);function $e(e){let t=[],n=[{place:"top",owner:"",argument:0,key:""}];for(let r=0;r<e.length;){if(/\s/.test(e[r])){r++;continue}let s=n.
at(-1),[o,a]=Ri(e,r,s),i={kind:o,text:a,from:r,to:r+a.length,place:s.place,role:""};r=i.to,o==="mark"?Li(i,t,n):o==="word"&&(i.role=Ai(i,s,e)),o!=="comment"&&t.
push(i)}return{tokens:t,frames:n}}function Ri(e,t,n){if(e[t]==="/"&&n.owner==="regexp"){let r=/\/(?:[^/\\\n]|\\.)*\/?\w*/y;return r.lastIndex=t,["pattern",r.exec(
e)[0]]}for(let[r,s]of Ei){s.lastIndex=t;let o=s.exec(e);if(o?.[0])return[r,o[0]]}return["mark",e[t]]}function Li(e,t,n){let r=n.at(-1);switch(e.text){case"(":case"\
{":n.push(Mi(e.text,t,r));break;case")":case"}":n.length>1&&n.pop();break;case",":r.argument++,r.key="";break;case":":r.key=t.at(-1)?.text??""}}function Mi(e,t,n){
let r=t.at(-1),s=r?.kind==="word"||r?.kind==="directive"?r.text.toLowerCase():(r?.kind==="language",""),o=i=>({place:i,owner:s,argument:0,key:""});if(e==="(")return n.
place==="top"?o(s==="schema"?"schema":"parameters"):s==="@filter"?o("filter"):s==="@groupby"?o("group"):r?.kind==="directive"||n.place==="directive"?o("directiv\
e"):n.place==="blocks"?o("options"):n.place==="filter"&&r?.text==="("||n.place==="filter"&&/^(and|or|not)$/.test(s)?o("filter"):n.place==="body"&&!_t.has(s)&&!ls.
has(s)?o("options"):o("arguments");if(/^(set|delete)$/.test(s)&&(n.place==="blocks"||n.place==="quads"))return o("quads");if(n.place==="quads"||n.place==="schem\
a")return o(n.place);if(n.place!=="top")return o(s==="query"&&n.owner==="upsert"||s==="mutation"?"blocks":"body");let a=t.findLast(i=>i.place==="top"&&(i.role===
"keyword"||i.text==="}"))?.text.toLowerCase();return o(a==="fragment"?"body":a==="schema"?"schema":"blocks")}function Ai(e,t,n){let r=/^\s*(\bas\b|[:({@]|)/.exec(
n.slice(e.to,e.to+40))?.[1],s=e.text.toLowerCase();switch(t.place){case"top":return/^(query|fragment|schema|upsert|mutation)$/.test(s)?"keyword":"block";case"bl\
ocks":return/^(as|var|shortest|set|delete|query|mutation)$/.test(s)?"keyword":"block";case"options":return r===":"?"keyword":t.key==="func"||s==="score"&&r==="("?
"function":/^order(asc|desc)$/.test(t.key)&&r!=="("?"predicate":"";case"filter":return/^(and|or|not)$/.test(s)?"keyword":"function";case"arguments":return t.owner===
"type"?"type":r==="("?"function":Object.hasOwn(Ye,t.owner)?r===":"?"keyword":t.key?"":"predicate":t.argument===0&&_t.has(t.owner)&&s!=="uid"?"predicate":"";case"\
group":return r==="("?"function":"predicate";case"body":return r===":"||r==="as"?"alias":s==="as"?"keyword":r==="("&&(_t.has(s)||ls.has(s))?"function":s==="uid"?
"keyword":"predicate";default:return""}}var It=e=>e.replace(/^[<~]+|>$/g,"");function cs(e){return[...(/^[^{]*?\bquery\b[^({]*\(([^)]*)\)/s.exec(e.replace(/#[^\n]*/g,
""))?.[1]??"").matchAll(/(\$\w+)\s*:\s*(\w+)(!?)\s*(?:=\s*("(?:[^"\\]|\\.)*"|[^\s,]+))?/g)].map(([,n,r,s,o])=>({name:n,type:r,required:s==="!",initial:o?.startsWith(
'"')?JSON.parse(o):o??""}))}var Zn=e=>/^\s*(upsert\b|mutation\b|\{\s*(set|delete)\s*\{)/.test(e.replace(/#[^\n]*/g,""));function ds(e){let t=/^\s*#\s*(\S[^\n]*)/.
exec(e)?.[1];if(t)return t.trim();if(Zn(e))return"Change";let n=/\bquery\s+(\w+)/.exec(e)?.[1];if(n&&n.length>1)return n;let r=$e(e).tokens.find(s=>s.place==="b\
locks"&&s.role==="block")?.text;return r&&r.length>1?r:/\bfunc\s*:\s*(\w+\([^)]*\))/.exec(e)?.[1]??n??r??"Untitled"}var ji=50;function on(e){let t=e.type==="uid"?"edge":e.type+(e.lang?"@":"");return[e.list&&e.type!=="uid"?`[${t}]`:t,...e.tokenizer??[],e.count?"count":""].filter(
Boolean).join(" ")}function ps(e,t,n){let r=e.slice(0,t),s=/(?:\.\.\.|[$@~]|<)?[\p{L}\p{N}_.]*$/u.exec(r)[0],o=t-s.length,a=$e(r.slice(0,o)),i=a.tokens.at(-1);if(i?.
kind==="string"&&i.to===o&&!/[^\\]"$/.test(i.text)||/#[^\n]*$/.test(r))return;let c=i!==void 0&&i.to===o,d=s.startsWith("@")?c&&i.kind==="word"?qi(e):Ze(Kn):_i(
a,e,n,s),u=s.toLowerCase(),m=d.filter(p=>p.label.toLowerCase().includes(u)||p.label.toLowerCase().startsWith(u));return m.sort((p,x)=>Number(x.label.toLowerCase().
startsWith(u))-Number(p.label.toLowerCase().startsWith(u))),{from:o,suggestions:m.slice(0,ji)}}function _i({tokens:e,frames:t},n,r,s){let o=t.at(-1),a=!t.some(i=>i.
place==="filter"||i.place==="body");if(s.startsWith("$"))return[...new Set(n.match(/\$\w+/g))].filter(i=>i!==s).map(i=>({label:i}));if(s.startsWith("..."))return us(
n);switch(o.place){case"top":return[{label:"query",detail:"with variables",apply:`query name($a: string) {
  
}`},{label:"fragment",detail:"named fields",apply:`fragment name {
  
}`}];case"blocks":return[{label:"q(func: \u2026)",apply:"q(func: "},{label:"var(func: \u2026)",apply:"var(func: ",info:"A block that does not appear in the resu\
lt."}];case"options":return o.key==="func"?Ze({...jt,...Ye},"(").filter(i=>i.label!=="uid_in"):o.key.startsWith("order")?r.predicates.filter(i=>i.type!=="uid").
map(Dt):o.key?[]:[...t.at(-2)?.place==="blocks"&&o.argument===0?[{label:"func",apply:"func: "}]:[],...Ze(Vn,": ")];case"filter":return e.at(-1)?.text===")"?[{label:"\
and"},{label:"or"}]:[...Ze(jt,"("),{label:"not"}];case"arguments":return Ii(o,a,n,r);case"group":return r.predicates.map(Dt);case"body":return[...fs(r),...Ze(Yn),
...us(n)];default:return[]}}function Ii(e,t,n,r){if(e.owner==="type"||e.owner==="expand")return[...e.owner==="expand"?[{label:"_all_"}]:[],...r.types.map(o=>({label:o.
name,detail:"type"}))];if(Object.hasOwn(Ye,e.owner))return Di(e,r);if(e.argument>0)return[];if(!_t.has(e.owner))return[...new Set([...n.matchAll(/([\w]+)\s+as\b/g)].
map(o=>o[1]))].map(o=>({label:o,detail:"variable"}));let s=r.predicates.filter(o=>!t||!sn(e.owner,o.tokenizer??[]));return e.owner==="has"||e.owner==="count"?fs(
{...r,predicates:s}):s.filter(o=>o.type!=="uid").map(Dt)}function Di(e,t){if(e.key==="nodes")return Ze(jt,"(").filter(r=>!/^(uid_in|search|nearest|fuse)$/.test(
r.label));if(e.key)return[];let n=t.predicates.filter(r=>r.type==="uid").map(Dt);return e.argument===0?n:[...Ze(is(e.owner),": "),...n]}var ms=e=>/^~?[\w.-]+$/.
test(e)?e:`<${e}>`,Dt=e=>({label:ms(e.predicate),detail:on(e)});function fs(e){let t=e.predicates.filter(n=>n.reverse).map(n=>({label:`~${ms(n.predicate)}`,detail:"\
edge backwards"}));return[...e.predicates.map(Dt),...t,{label:"dgraph.type",detail:"[string]"}]}var us=e=>[...e.matchAll(/\bfragment\s+(\w+)/g)].map(t=>({label:`\
...${t[1]}`,detail:"fragment"}));function qi(e){return[...[...new Set(["en",...[...e.matchAll(/@([a-z]{2})\b/g)].map(n=>n[1])])].map(n=>({label:`@${n}`})),{label:"\
@.",detail:"any language"},{label:"@*",detail:"all languages"}]}var Ze=(e,t="")=>Object.entries(e).map(([n,{form:r,text:s}])=>({label:n,detail:r,info:s,apply:r.
startsWith(`${n}(`)?`${n}(`:n+(t===": "?t:"")}));function gs(e,t,n){let r=$e(e).tokens.find(i=>i.from<=t&&t<i.to);if(!r)return;let s=r.text.toLowerCase(),o=r.role===
"predicate"?void 0:Kn[s]??(r.role==="function"?jt[s]??Ye[s]:void 0)??Yn[s]??Vn[s],a=n.predicates.find(i=>i.predicate===It(r.text));return o?{from:r.from,to:r.to,
text:`${o.form}
${o.text}`}:a&&r.role==="predicate"?{from:r.from,to:r.to,text:`${a.predicate}: ${on(a)}`}:void 0}var Xe=new Set(`MATCH RETURN WHERE WITH OPTIONAL UNWIND ORDER BY LIMIT SKIP AS AND OR NOT XOR IN IS NULL TRUE FALSE DISTINCT DESC ASC DESCENDING
  ASCENDING STARTS ENDS CONTAINS CASE WHEN THEN ELSE END CALL YIELD UNION ALL ANY EXISTS COUNT COLLECT SHORTEST EXPLAIN PROFILE SHOW
  FUNCTIONS PROCEDURES CREATE MERGE SET REMOVE DELETE DETACH FOREACH`.split(/\s+/)),bs=[["comment",/\/\/.*|\/\*[^]*?(?:\*\/|$)/],["string",/"(?:[^"\\]|\\[^])*"?|'(?:[^'\\]|\\[^])*'?/],
["name",/(?:`[^`]*`?)+/],["parameter",/\$(?:(?:`[^`]*`?)+|[\p{L}\p{N}_]*)/u],["word",/[\p{L}_][\p{L}\p{N}\p{M}_]*/u],["number",/\d\w*(?:\.\d\w*)?/],["symbol",/\S/]],
Fi=new RegExp(bs.map(([,e])=>`(${e.source})`).join("|"),"gu"),ht=e=>[...e.matchAll(Fi)].map(t=>({kind:bs[t.findIndex((n,r)=>r>0&&n!==void 0)-1][0],text:t[0],from:t.
index,to:t.index+t[0].length})),Gi=["query","schema","fragment","upsert","mutation"];function z(e){if(/^\s*\/[/*]/.test(e))return!0;let t=/^\s*([a-z]+)/i.exec(e)?.[1];
return!t||Gi.some(n=>n.startsWith(t))?!1:Xe.has(t.toUpperCase())||!/^[^(]*\{|\(\s*func\s*:/.test(e)}var Xn=e=>ht(e).find(t=>t.kind!=="comment")?.text.toUpperCase()===
"EXPLAIN";function an(e){let t=ht(e).map(r=>r.kind==="word"||r.kind==="symbol"?r.text:r.kind==="comment"?"":"x").join(" ");return Xn(e)?"reads":/^\s*(CREATE|DROP) (\w+ )?(INDEX|CONSTRAINT)\b|} IN .*TRANSACTIONS/i.
test(t)?"commits":/(?<![.:] |AS )\b(CREATE|INSERT|MERGE|SET|REMOVE|DELETE) (?!:)|CALL \w+ \. (create|merge|refactor) /i.test(t)?"writes":"reads"}var et=e=>/^[\p{L}_][\p{L}\p{Nd}_]*$/u.
test(e)?e:`\`${e.replaceAll("`","``")}\``,ln=e=>e.replace(/^`|`$/g,"").replaceAll("``","`"),cn=e=>[...new Set(ht(e).flatMap(t=>t.kind==="parameter"&&t.text.length>
1?[`$${ln(t.text.slice(1))}`]:[]))];function vs(e){return(/^\s*\/\/[ \t]*(\S.*)/.exec(e)?.[1]??e.trim().replace(/\s+/g," ")).slice(0,60)}function ys(e,t,n){let r=e.
split(`
`),s=[...r[t-1]??""].slice(0,n-1).join(""),o=r.slice(0,t-1).reduce((l,c)=>l+c.length+1,s.length),{from:a,to:i}=ht(e).findLast(l=>l.from<=o)??{from:0,to:1};return{
from:a,to:i}}var Ae=e=>z(e)?vs(e):ds(e),dn=e=>z(e)?an(e)==="writes":Zn(e);function un(e){return z(e)?cn(e).map(t=>({name:t,type:"JSON or text",initial:"",required:!0})):cs(e)}import{signal as zi}from"../lib/preact.js";import{signal as tr}from"../lib/preact.js";var er="dragg.session",I=tr(JSON.parse(sessionStorage.getItem(er)??"null")??void 0);I.subscribe(e=>{e?sessionStorage.
setItem(er,JSON.stringify(e)):sessionStorage.removeItem(er)});var nt=tr(!1);function pn(){return I.value?{"X-Dgraph-AccessToken":I.value.access}:{}}var tt=tr(void 0),
hs=0,Wi=9*6e4;async function ws(){return I.value?((tt.value===void 0||hs<Date.now())&&(hs=Date.now()+Wi,tt.value=await nr({refresh_token:I.value.refresh},"?oper\
ator=true").then(e=>e.access,()=>"")),tt.value?{Authorization:`Bearer ${tt.value}`}:{}):{}}async function xs(e,t,n){let r=await nr({userid:e,password:t,namespace:n});
I.value={user:e,namespace:n,...r},tt.value=void 0,nt.value=!1}function ks(){I.value=void 0,nt.value=!0}async function $s(){let e=I.value;if(!e)return!1;try{return I.
value={...e,...await nr({refresh_token:e.refresh})},!0}catch{return I.value=void 0,!1}}async function nr(e,t=""){let r=await(await fetch(`/login${t}`,{method:"P\
OST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e)})).json();if(r.errors)throw new Error(r.errors[0].message);return{access:r.data.accessJWT,
refresh:r.data.refreshJWT}}var Ee=zi(!0),U=class extends Error{class;line;column;constructor(t,n={}){super(t),this.class=n.class??"",this.line=n.line??0,this.column=n.column??0}},rr=class extends Error{constructor(){
super(`no response from ${location.host}`)}};async function h(e,t={}){let n=await Ss(e,t),r=await Ts(n);Ns(n,r)&&!e.startsWith("/v1/")&&await $s()&&(n=await Ss(
e,t),r=await Ts(n)),Ns(n,r)&&!I.value&&(nt.value=!0);let s=Ps(r)??Es(n,r);if(s&&!(t.keepData&&r.data))throw s;return r}async function Ss(e,t){let n=e.startsWith(
"/v1/")?await ws():pn();t.type&&(n["Content-Type"]=t.type);let r=t.method??(t.body===void 0?"GET":"POST");try{let s=await fetch(e,{method:r,headers:n,body:t.body,
signal:t.signal});return Ee.value=!0,s}catch(s){throw t.signal?.aborted?s:(Ee.value=!1,new rr)}}var Cs=e=>JSON.rawJSON(e);Object.defineProperty(BigInt.prototype,
"toJSON",{value(){return Cs(String(this))}});function Os(e,t,{source:n=""}={}){return typeof t=="number"&&!Number.isSafeInteger(t)&&/^-?\d+$/.test(n)?BigInt(n):
t}var sr=class extends Number{constructor(n){super(n);this.source=n}source;toString(){return this.source}toJSON(){return Cs(this.source)}};function Ui(e,t,{source:n=""}={}){
return Number.isInteger(t)&&/[.e]/.test(n)?new sr(n):Os(e,t,{source:n})}async function Ts(e){let t=await e.text();try{let n=new URL(e.url).pathname;if(n==="/cyp\
her"&&/\d{16}|\d\.0\b|\de\+/.test(t))return JSON.parse(t,Ui);let r=/^\/(query|mutate|graphql)/.test(n)&&/\d{16}/.test(t);return t===""?{}:JSON.parse(t,r?Os:void 0)}catch{
return{errors:[{message:t.slice(0,1e3)}]}}}function Ps(e){let{errors:t}=e??{};return t?.[0]&&new U(t.map(n=>n.message).join(`
`),{...t[0].locations?.[0],...t[0].extensions})}function Es(e,t){if(e.ok)return;let{code:n,message:r}=t??{};return new U(r??`the server returned status ${e.status}`,
{class:n})}function Ns(e,t){return(Ps(t)??Es(e,t))?.class==="unauthenticated"}var or=16<<20;async function re(e,t={}){let n=t.explain?"explain=true":"debug=true&profile=true",r=await h(`/query?${n}&response-size=${or}${t.timeout?`&query-t\
imeout=${t.timeout}`:""}`,{type:"application/json",body:JSON.stringify({query:e,variables:t.values??{}}),signal:t.signal}),s=r.extensions??{};return{data:r.data??
{},milliseconds:(s.server_latency?.total_ns??0)/1e6,plan:s.profile??s.explain??[],unknownPredicates:s.unknown_predicates??[],warnings:s.warnings??[]}}async function qt(e,t={}){
let{data:n}=await re(e,{values:t});return Object.values(n)[0]??[]}async function Rs(e,t){let{data:n,extensions:r}=await h("/mutate",{type:e.trimStart().startsWith(
"[")?"application/json":"application/rdf",body:e,signal:t}),s=r?.txn??{},o=s.preds??[];return{startTs:s.start_ts??0,hash:s.hash??"",keys:s.keys??[],preds:o,predicates:[
...new Set(o.map(a=>a.replace(/^\d+-\d+-/,"")))].sort(),edges:r?.metrics?.num_uids?.mutation_cost??0,uids:n.uids??{},warnings:r?.warnings??[]}}async function ar(e,t){
let n=e.hash?`&hash=${encodeURIComponent(e.hash)}`:"",r=JSON.stringify({keys:e.keys,preds:e.preds});await h(`/commit?startTs=${e.startTs}${n}${t?"":"&abort=true"}`,
{type:"application/json",body:r})}import{computed as Ls,signal as Ms}from"../lib/preact.js";var C=Ms({predicates:[],types:[]}),De=Ms(!1),B=Ls(()=>new Map(C.value.predicates.map(e=>[e.predicate,e]))),Ft=e=>e.startsWith("dgraph.");async function he(){let{
data:e}=await h("/query",{type:"application/dql",body:"schema {}"});C.value={predicates:(e.schema??[]).filter(t=>!Ft(t.predicate)),types:(e.types??[]).filter(t=>!Ft(
t.name))},De.value=!0}function E(e){let[,t,n]=/^(~?)(.*)$/s.exec(e);return/^[\w.-]+$/.test(n)?e:`${t}<${n}>`}var qe=Ls(()=>{let e=n=>{let r=n.predicate.split(/[./]/).
at(-1),s=["name","title","label"].indexOf(r);return s>=0?s+(r===n.predicate?0:3):n.unique?6:7};return C.value.predicates.filter(n=>(n.type==="string"||n.type===
"default")&&e(n)<7).sort((n,r)=>e(n)-e(r)).map(n=>n.predicate)});function we(e){for(let t of qe.value){let n=Object.keys(e).filter(a=>a===t||a.startsWith(`${t}@`)),
r=[...navigator.languages.map(a=>a.slice(0,2)),"en"],s=n.find(a=>a===t)??n.find(a=>r.some(i=>a.includes(`@${i}`)))??n[0],o=s&&e[s];if(o)return String(Array.isArray(
o)?o[0]:o)}return String(e.uid??"")}async function mn(e,t=10,n){let r=e.trim();if(/^0x[0-9a-f]+$/i.test(r))return[{uid:r,label:r,type:"uid"}];let s=qe.value.slice(0,4).flatMap((l,c)=>Ji(l,r).map((d,u)=>`\
q${c}_${u}(func: ${d}, first: ${t}) { uid dgraph.type label: ${wt(l)} }`));if(r===""||s.length===0)return[];let{data:o}=await re(`{ ${s.join(`
`)} }`,{signal:n}),a=new Map;for(let l of Object.values(o).flat())a.set(String(l.uid),ir(l));let i=l=>l.label.toLowerCase()===r.toLowerCase()?0:l.label.toLowerCase().
startsWith(r.toLowerCase())?1:2;return[...a.values()].sort((l,c)=>i(l)-i(c)||l.label.localeCompare(c.label)).slice(0,t)}function ir(e){let t=e.label??we(e);return{
uid:String(e.uid),label:String(Array.isArray(t)?t[0]:t),type:lr(e)}}var lr=e=>String(e["dgraph.type"]?.[0]??""),wt=e=>E(e)+(B.value.get(e)?.lang?"@en:.":"");function Fe(){
let e=qe.value[0];return e?`name: ${wt(e)}`:"uid"}function Ji(e,t){let{lang:n,tokenizer:r=[]}=B.value.get(e),s=E(e)+(n?"@.":""),o=JSON.stringify(t),a=r.some(i=>i!==
"trigram")?[`eq(${s}, ${o})`]:[];return r.includes("trigram")&&t.length>=3?[...a,`regexp(${s}, /${t.replace(/[^\p{L}\p{N}\s]/gu,"\\$&")}/i)`]:r.includes("term")?
[...a,`allofterms(${s}, ${o})`]:r.includes("fulltext")?[...a,`alloftext(${s}, ${o})`]:a}function As(e){let t=Fe(),n=e.predicates.filter(l=>l.type==="uid"),r=n.findLast(l=>l.count&&l.list)??n[0],s=e.predicates.find(l=>l.type==="datetime"),o=e.predicates.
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
  }`)}if(a.length===0&&e.predicates[0]){let{predicate:l}=e.predicates[0];a.push({title:`Ten nodes with ${l}`,text:cr(l)})}if(r){let l=`Follow ${r.predicate} wit\
h Cypher`;a.push({title:l,text:`// ${l}
MATCH path = ()-[:${et(r.predicate)}]->()
RETURN path
LIMIT 25
`})}return a}function cr(e){let n=B.value.get(e)?.type==="uid"?`${E(e)} (first: 10) { ${Fe()} }`:wt(e),r=qe.value[0]===e?"uid":Fe();return`# Ten nodes with ${e}\

{
  nodes(func: has(${E(e)}), first: 10) {
    ${r}
    ${n}
  }
}
`}import{signal as Bi}from"../lib/preact.js";var Hi=500,xe=Bi([]),Qi=new Promise(e=>{let t=indexedDB.open("dragg",1);t.onupgradeneeded=()=>t.result.createObjectStore(
"queries",{keyPath:"text"}),t.onsuccess=()=>e(t.result),t.onerror=()=>e(void 0)});async function js(){return(await Qi)?.transaction("queries","readwrite").objectStore(
"queries")}async function _s(){let e=(await js())?.getAll();e&&(e.onsuccess=()=>xe.value=[...xe.value,...e.result].sort((t,n)=>n.at-t.at))}async function dr(e){
let t=xe.value.find(n=>n.text===e.text);await Is({...e,at:Date.now(),saved:t?.saved})}async function fn(e,t,n){let r=xe.value.find(s=>s.text===e);await Is({...r??
{text:e,values:t,at:Date.now()},saved:n})}async function Is(e){let t=[e,...xe.value.filter(s=>s.text!==e.text)].sort((s,o)=>o.at-s.at),n=t.filter(s=>!s.saved).slice(
Hi);xe.value=t.filter(s=>!n.includes(s));let r=await js();r?.put(e);for(let s of n)r?.delete(s.text)}import{h as xt}from"../lib/preact.js";function V(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=1e3&&n<t.length-1;n++)e/=1e3;return`${n===0||e>=100?Math.round(e):e.toFixed(1)} ${t[n]}`}function Gt(e){
return e<1?"less than a second":e<100?`${Math.round(e)} s`:e<6e3?`${Math.round(e/60)} min`:`${Math.round(e/3600)} h`}function K(e,t){if(!e)return"";let n=new Date(
e),r=((t?Date.parse(t):Date.now())-n.getTime())/1e3,s=n.toLocaleString("sv");return r>86400?s:`${s.slice(11)}, ${Gt(Math.max(1,r))} ago`}import{h as L,useEffect as Ki,useRef as Yi,useState as Fs}from"../lib/preact.js";import{signal as Vi}from"../lib/preact.js";function Ds(){let[e,t]=location.hash.slice(1).split("?",2);return{page:e||"query",parameters:new URLSearchParams(t)}}
var oe=Vi(Ds());addEventListener("hashchange",()=>oe.value=Ds());function D(e,t={}){location.hash=qs(e,t)}function gn(e,t={}){history.replaceState(null,"",`#${qs(
e,t)}`)}function qs(e,t){let n=new URLSearchParams(t).toString();return n?`${e}?${n}`:e}var Zi=["Cluster","Queries","Backups","Feeds","Adapters","Users"],ur=e=>e instanceof U&&e.class==="denied";function Y(e,t=2){let[n,r]=Fs({}),[s,o]=Fs(""),a=Yi({
started:0,running:0,isDenied:!1}).current,i=async()=>{let c=++a.started;a.running++;let d=await e().then(u=>({value:u,error:void 0}),u=>({error:u}));a.running--,
a.isDenied=ur(d.error),c===a.started&&r(u=>({...u,...d}))};return Ki(()=>{i();let c=setInterval(()=>!document.hidden&&!a.isDenied&&a.running===0&&void i(),t*1e3);
return()=>clearInterval(c)},[]),{...n,refusal:s,act:c=>(o(""),c().then(()=>(i(),!0),d=>(o(d.message),!1)))}}function ae({title:e,live:t,children:n}){return L("m\
ain",{class:"cluster"},L("h1",{class:"hidden"},e),L("nav",{class:"views wrap","aria-label":"Operations"},Zi.map(r=>L("a",{href:`#${r.toLowerCase()}`,"aria-curre\
nt":oe.value.page===r.toLowerCase()?"page":void 0},r==="Cluster"?"Overview":r))),[t.refusal,!ur(t.error)&&t.error?.message].map(r=>r&&L("p",{class:"panel notice\
 error",role:"alert"},r)),ur(t.error)?L("p",{class:"panel notice"},e==="Users"?"Only guardians see the users.":"Only operators see the state of the cluster. Log\
 in as a guardian of namespace 0."):n)}function pe({title:e,columns:t,rows:n,empty:r,tools:s,children:o}){return L("section",{class:"panel","aria-label":e},L("d\
iv",{class:"head wrap"},L("h2",null,e),s),n?.length===0&&L("p",{class:"notice dim"},r),n?.[0]&&L("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Lis\
t of ${e}`},L("table",{class:"list"},L("thead",null,L("tr",null,t.map(a=>L("th",null,a)))),L("tbody",null,n.map(a=>L("tr",null,a.map(i=>L("td",null,i))))))),o)}
function je({action:e,fields:t,act:n,change:r}){let s=o=>{n(()=>r(...new FormData(o).values())).then(a=>a&&o.reset())};return L("form",{class:"entry","aria-labe\
l":e,onSubmit:o=>(o.preventDefault(),s(o.currentTarget))},t.map(([o,a])=>{let i={name:o,required:!o.endsWith("?")};return L("label",null,o.replace("?"," (option\
al)"),Array.isArray(a)?L("select",{...i},a.map(l=>L("option",{value:l},l))):o==="Password"?L("input",{...i,type:"password",autocomplete:"new-password"}):L("inpu\
t",{...i,placeholder:a,autocomplete:o==="User"?"username":"off"}))}),L("button",{class:"framed"},e))}var rt=({name:e,effect:t,remove:n})=>L("button",{class:"dan\
ger","aria-label":`Remove ${e}`,onClick:()=>confirm(`Remove ${e}? ${t}`)&&n()},"Remove\u2026");var Xi=6e4;async function el(){let e=["name","position","error","time","written"].map(r=>`${r}: adapter.${r}`).join(" "),{data:t}=await re(`{ adapters(func: has\
(adapter.name)) { ${e} }
    refusals(func: has(adapter.refusal), first: 100) { of: adapter.refusal_of text: adapter.refusal } }`),n=(t.refusals??[]).map(({of:r,text:s})=>{let o=JSON.parse(
String(s));return[String(r),o.table,o.key,`${o.by}: ${o.reason}`,K(o.since)]});return{adapters:t.adapters??[],refusals:n}}function tl({error:e,position:t,written:n=""}){
let r=e||t&&!(Date.now()-Date.parse(n)<Xi)&&"stopped";return r?xt("span",{class:"bad"},r):t?"running":"copying"}function Gs(){let e=Y(el,5),t=e.value?.adapters.
map(n=>[n.name,tl(n),K(n.time),K(n.written),xt("code",null,n.position)]);return xt(ae,{title:"Adapters",live:e},xt(pe,{title:"Adapters",columns:["Name","State",
"Last change received","Last write","Position"],rows:t,empty:"No adapter that you may see connects another database. Start one with dragg adapter run."}),t?.[0]&&
xt(pe,{title:"Rows that are set aside",columns:["Adapter","Table","Key","Refused by","Since"],rows:e.value.refusals,empty:"None."},xt("p",{class:"notice small d\
im"},"Up to 100 rows. dragg adapter status --json lists all.")))}import{h as g,useState as bl}from"../lib/preact.js";import{h as Re,useState as nl}from"../lib/preact.js";var rl=["silent","no_leader","move_failed"],Ws=5;function zs({now:e}){let t=Y(async()=>(await h("/v1/events")).events,5),[n,r]=nl(!1),s=t.value??[];return Re("s\
ection",{class:"panel","aria-label":"Events"},Re("div",{class:"head"},Re("h2",null,"Recent events"),Re("span",{class:"fill"}),s.length>Ws&&Re("button",{onClick:()=>r(
!n)},n?"Show fewer":`Show all ${s.length}`)),t.error&&Re("p",{class:"notice bad"},t.error.message),Re("ul",{class:"groups events"},s.slice(0,n?void 0:Ws).map(o=>Re(
"li",null,Re("span",{class:"dim"},K(o.time,e)),Re("span",{class:rl.includes(o.kind)?"bad":""},o.text)))))}import{h as mr,useMemo as sl}from"../lib/preact.js";import{h as $t,useEffect as Qs,useRef as pr}from"../lib/preact.js";import{signal as Us}from"../lib/preact.js";var Js="dragg.theme",Bs=matchMedia("(prefers-color-scheme: dark)"),st=Us(localStorage.getItem(Js)??"system"),kt=Us(!1);
function Hs(){kt.value=st.value==="dark"||st.value==="system"&&Bs.matches,document.documentElement.dataset.theme=kt.value?"dark":"light"}st.subscribe(e=>{localStorage.
setItem(Js,e),Hs()});Bs.addEventListener("change",Hs);var Se=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Vs({title:e,unit:t,colourName:n,times:r,values:s}){let o=pr(null),a=pr(void 0),i=pr([[],[]]);i.current=[r,s.map(c=>isNaN(c)?null:c)],Qs(()=>{let c=!0;return import("./charts.js").
then(({createChart:d})=>{!c||!o.current||(a.current=d(o.current,Se(n),Se("dim"),Se("line")),a.current.set(...i.current))}),()=>{c=!1,a.current?.remove(),a.current=
void 0}},[kt.value]),Qs(()=>a.current?.set(...i.current),[r]);let l=s.slice(-2).findLast(c=>!isNaN(c));return $t("figure",null,$t("figcaption",null,$t("span",{class:"\
dim"},e)," ",$t("b",null,l===void 0?"\u2013":l<10?l.toFixed(1):Math.round(l))," ",$t("span",{class:"dim"},t)),$t("div",{ref:o,"aria-hidden":"true"}))}var ol=[["Queries","a second","n1",e=>e.queries],["99 % of queries take at most","ms","n2",e=>e.p99_ms||NaN],["Changes","a second","n3",e=>e.changes],["Failed r\
equests","a second","n5",e=>e.failures],["Lag","s","n4",e=>e.lag_ms/1e3],["Processor","% of one","n6",e=>e.processors_used*100],["Memory","MB","n7",e=>e.memory_bytes/
1e6]];function bn({live:e,note:t,isZero:n}){let{times:r,points:s}=sl(()=>{let o=new Map(e.value?.points.map(c=>[Date.parse(c.time)/1e3,c])),a=Math.floor((e.value?
Date.parse(e.value.time):Date.now())/1e4)*10,i=Array.from({length:360},(c,d)=>a-3590+10*d),l=i.slice(Math.min(354,i.findIndex(c=>o.has(c))));return{times:l,points:l.
map(c=>o.get(c))}},[e.value]);return mr("section",{class:"panel charts","aria-label":"Charts"},ol.slice(n?5:0).map(([o,a,i,l])=>mr(Vs,{title:o,unit:a,colourName:i,
times:r,values:s.map(c=>c?l(c):NaN)})),mr("p",{class:e.error?"bad":"small dim"},e.error?.message??t))}import{h as Wt}from"../lib/preact.js";var Ks=e=>new Intl.ListFormat("en-GB").format(e.map(String));function zt(e){let t=e.map(r=>r.group).filter(r=>r>0);return`${[
t.length<e.length&&"the Zeros",t.length>0&&`group${t.length>1?"s":""} ${Ks(t)}`].filter(Boolean).join(" and ")} ${e.length===1&&t.length===1?"has":"have"} no ma\
jority`}var fr=e=>e.replace(/^./,t=>t.toUpperCase());function al({group:e,voters:t,unresponsive:n}){let r=e===0?"Zero":"Alpha";if(n.length===1)return`${r} ${n[0]}\
 does not respond: start it again with its directory.`;let s=Math.floor(t/2)+1-(t-n.length),o=s===n.length?"them":`at least ${s===1?"one":s} of them`;return`${r}\
s ${Ks(n)} do not respond: start ${o} again with ${s===1?"its directory":"their directories"}.`}function Ys({all:e}){return Wt("div",{class:"strip outage",role:"\
alert"},Wt("p",null,Wt("b",null,fr(zt(e)),".")," ",e[0].group===0?"No transaction can begin or commit; only best-effort reads may work.":`Writes and strong read\
s of ${e.length===1?"its":"their"} predicates fail.`),Wt("p",null,e.slice(0,3).map(al).join(" ")," If the nodes run, check the network between them and ",location.
hostname,". Do not remove them or delete their directories. If the directories are lost, use ",Wt("code",null,"dragg recover")," or restore a backup."))}import{h as G,useMemo as ml,useState as po}from"../lib/preact.js";import{signal as il}from"../lib/preact.js";var Te=il([]),ke=e=>Te.value.find(t=>t.group===e);function Zs(){let e=0,t=!1,n=async()=>{t=!0;let r=await h("/outages",{signal:AbortSignal.timeout(3e4)}).catch(
s=>{s.name==="TimeoutError"&&(Ee.value=!1)});t=!1,r?.outages&&JSON.stringify(r.outages)!==JSON.stringify(Te.value)&&(Te.value=r.outages)};n(),setInterval(()=>{e++,
!document.hidden&&!t&&(!Ee.value||e%3===0)&&n()},1e3)}var vn=e=>[e.leader&&"leads",e.joining?"receiving the data":e.learner&&"learner",e.draining&&"draining"].filter(Boolean).join(", "),yn=e=>e.map(t=>{let n=ke(t.group);
return n?{...t,leader:!1,unresponsive:t.learner?t.unresponsive:n.unresponsive.includes(t.id)}:t}),Ge=e=>e.leader===0||ke(e.id)!==void 0,gr=()=>h("/v1/nodes"),br=async()=>(await h(
"/v1/tablets")).tablets;async function Xs(){let e=h("/v1/queries").catch(()=>({queries:[]})),[t,n,r,s,o,a,i]=await Promise.all([gr(),h("/v1/groups"),br(),h("/v1\
/moves"),h("/v1/operations"),h("/v1/rebalance/plan"),h("/v1/topology")]);return{queries:(await e).queries,nodes:t.nodes,groups:n.groups,tablets:r,moves:s.moves,
operations:o.operations,plan:a,sites:i}}var se=(e,t,n={})=>h(`/v1/${t}`,{method:e,type:"application/json",body:JSON.stringify(n)}),eo=(e,t)=>se("POST",`nodes/${e}\
/${t?"drain":"undrain"}`),to=(e,t)=>se("POST",`groups/${e}/leader`,{node:t}),no=(e,t)=>se("POST",`tablets/${encodeURIComponent(e.predicate)}/move`,{group:t,namespace:e.
namespace});function ro(e,t){let n=`tablets/${encodeURIComponent(e.predicate)}/pin`;return t?se("PUT",n,{group:e.group,namespace:e.namespace}):se("DELETE",`${n}\
?namespace=${e.namespace}`)}var so=e=>se("POST",`tablets/${encodeURIComponent(e.predicate)}/join`,{namespace:e.namespace}),oo=e=>se("DELETE",`nodes/${e.id}?kind\
=${e.kind}`),ao=e=>se("DELETE",`moves/${e}`),io=e=>se("DELETE",`queries/${e}`),lo=()=>se("POST","rebalance/run"),hn=async(e={})=>await se("POST","nodes",e);import{computed as ll,signal as co}from"../lib/preact.js";var Ut=2,vr=1,St=co(void 0),We=co(!1);async function uo(){if(We.value=!1,!I.value){St.value=void 0;return}let e="{ getCurrentUser { groups { name rules { predic\
ate permission } } } }",{data:t}=await h("/admin",{type:"application/json",body:JSON.stringify({query:e})}),n=t?.getCurrentUser?.groups??[],r=new Map;for(let s of n.
flatMap(o=>o.rules??[]))r.set(s.predicate,(r.get(s.predicate)??0)|s.permission);We.value=n.some(s=>s.name==="guardians"),St.value=We.peek()?void 0:r}function ze(e,t){
return St.value?(t===void 0?[...St.value.values()]:[St.value.get(t)??0,St.value.get("dgraph.all")??0]).some(r=>(r&e)!==0):!0}var cl=/^(localhost|.*\.localhost|127\..*|\[::1\])$/.
test(location.hostname),q=ll(()=>ke(0)?"The cluster cannot be changed until the Zeros have a majority.":I.value?tt.value===""?"Only guardians of namespace 0 can\
 change the cluster.":"":cl||location.protocol==="https:"?"":"Without access control, the cluster can only be changed from the machine of a node.");import{h as yr,useLayoutEffect as dl,useRef as ul,useState as pl}from"../lib/preact.js";function Tt({label:e,count:t,height:n,header:r,role:s="table",render:o}){
let a=ul(null),[i,l]=pl({top:0,height:600});dl(()=>{let m=()=>a.current&&l({top:a.current.scrollTop,height:a.current.clientHeight}),p=new ResizeObserver(m);return p.
observe(a.current),()=>p.disconnect()},[]);let c=Math.max(0,Math.floor(i.top/n)-10),d=Math.min(t,Math.ceil((i.top+i.height)/n)+10),u=[];for(let m=c;m<d;m++)u.push(
o(m));return yr("div",{class:"grid",ref:a,role:s,"aria-label":e,"aria-rowcount":s==="table"?t:void 0,tabIndex:0,onScroll:m=>l({top:m.currentTarget.scrollTop,height:m.
currentTarget.clientHeight})},r,yr("div",{role:"presentation",style:{height:`${c*n}px`}}),u,yr("div",{role:"presentation",style:{height:`${Math.max(0,t-d)*n}px`}}))}var fl=[["predicate","Tablet"],["group","Group"],["bytes","Size"],["load","Requests a second"]];function mo({state:e,act:t}){let[n,r]=po(""),[s,o]=po("bytes"),a=e.
groups.filter(c=>c.id>0),i=ml(()=>e.tablets.filter(d=>d.predicate.toLowerCase().includes(n.toLowerCase())&&!Ft(d.predicate)).sort((d,u)=>s==="predicate"?d.predicate.
localeCompare(u.predicate):Number(u[s]??0)-Number(d[s]??0)),[e.tablets,n,s]),l=G("div",{role:"row",class:"header tablet"},fl.map(([c,d])=>G("div",{role:"columnh\
eader",class:c==="bytes"||c==="load"?"number":"","aria-sort":s===c?c==="predicate"?"ascending":"descending":void 0},G("button",{onClick:()=>o(c)},d,s===c&&" \u2193"))));
return G("section",{class:"panel tablets","aria-label":"Tablets"},G("div",{class:"head wrap"},G("h2",null,"Tablets"),G("input",{type:"search","aria-label":"Find\
 a tablet",placeholder:"Find a tablet",value:n,onInput:c=>r(c.currentTarget.value)}),G("span",{class:"dim"},i.length,", without ",e.tablets.filter(c=>Ft(c.predicate)).
length," of the system")),G(Tt,{label:"Tablets",count:i.length,height:33,header:l,render:c=>G(gl,{key:i[c].predicate,tablet:i[c],groups:a,act:t})}))}function gl({
tablet:e,groups:t,act:n}){let r=t.some(s=>s.id===e.group&&Ge(s));return G("div",{role:"row",class:"tablet"},G("div",{role:"cell"},G("code",null,e.predicate),e.predicate.
includes("@")&&G("button",{"aria-label":`Join ${e.predicate} and the other parts`,disabled:q.value!==""||r,onClick:()=>n(()=>so(e))},"Join parts")),G("div",{role:"\
cell"},t.length>1&&!e.moving_to?G("select",{"aria-label":`Group of ${e.predicate}`,disabled:q.value!==""||e.pinned_to===e.group||r,value:e.group,onChange:s=>n(()=>no(
e,Number(s.currentTarget.value)))},t.map(s=>G("option",{disabled:Ge(s)},s.id))):e.moving_to&&e.moving_to!==e.group?`${e.group} \u2192 ${e.moving_to}`:e.group,(t.
length>1||e.pinned_to>0)&&G("button",{"aria-label":`${e.pinned_to?"Unpin":"Pin"} ${e.predicate}`,title:e.pinned_to?`Pinned to group ${e.pinned_to}`:"Keep it in \
this group",disabled:q.value!=="",onClick:()=>n(()=>ro(e,!e.pinned_to))},e.pinned_to?"Unpin":"Pin")),G("div",{role:"cell",class:"number"},e.bytes===null?"unknow\
n":V(e.bytes)),G("div",{role:"cell",class:"number"},e.load?.toFixed(1)))}var wn=(e="",t="")=>h(`/v1/measurements?${new URLSearchParams({kind:e,node:t})}`),xn=(e,t)=>e?.nodes.find(n=>n.kind===t.kind&&n.id===t.id);function fo(){let e=Y(Xs),t=Y(wn,5),{act:n}=e,r=e.error||ke(0)?void 0:e.value;return g(ae,{title:"Cluster",live:e},q.value&&g("p",{class:"panel notice dim"},q.value),
r&&g(vl,{state:r,measured:t.value,act:n}),!r&&(e.error||ke(0))&&t.value&&g(yl,{measured:t.value}),g(zs,{now:t.value?.time}),g(bn,{live:t,note:"Up to the last ho\
ur of the whole cluster. Lag, processor and memory are those of the node with the highest value."}),r&&r.queries.length>0&&g($l,{queries:r.queries,act:n}),r&&r.
sites.topology.sites?.length?g(Sl,{sites:r.sites}):null,r&&g(mo,{state:r,act:n}))}function vl({state:e,measured:t,act:n}){let{groups:r,moves:s,operations:o,plan:a}=e,
i=yn(e.nodes),l=Te.value.length>0,c=i.filter(p=>p.unresponsive).length,d=o.filter(p=>p.kind==="drain"&&p.state==="running"),u=o.filter(p=>p.kind==="join"),m=r.length>
2?[...a.notes,...a.waiting]:[];return g("section",{class:"panel","aria-label":"Groups"},g("div",{class:"head wrap"},g("h2",null,c===0?"All nodes respond":g("spa\
n",{class:"bad"},l&&`${fr(zt(Te.value))}: `,c," of ",i.length," nodes ",c===1?"does":"do"," not respond")),g("span",{class:"fill"}),!l&&g(kl,null),!l&&i.length>
2&&a.moves.length>0&&g("span",{class:"row"},g("span",{class:"dim",title:a.moves.map(p=>`${p.predicate}: ${p.reason}`).join(`
`)},"Planned moves:"," ",a.moves.map(p=>`${p.predicate} \u2192 group ${p.to}`).slice(0,2).join(", "),a.moves.length>2&&" \u2026"),g("button",{class:"framed",disabled:a.
blocked.length>0||q.value!=="",title:a.blocked.join(`
`),onClick:()=>n(()=>lo())},"Rebalance"))),g("ul",{class:"groups"},r.map(p=>g(wl,{key:p.id,group:p,nodes:i.filter(x=>x.group===p.id),isOnly:r.length<=2,measured:t,
act:n})),s.map(p=>g("li",{class:"row",key:p.id},g("code",null,p.predicate)," ",p.from===p.to?`is joined with its next part in group ${p.to}`:`moves from group ${p.
from} to ${p.to}`,p.step&&`: ${p.step}, ${V(p.bytes)}`,g("button",{disabled:q.value!=="",onClick:()=>n(()=>ao(p.id))},"Cancel"))),d.map(p=>g("li",{class:"row",key:p.
id},"Node ",p.node," is being drained. ",p.reason)),u.map(p=>g("li",{class:"row",key:p.id},g("code",null,p.predicate)," is being joined: ",p.reason)),m.map(p=>g(
"li",{class:"row small dim",key:p},"Rebalancing: ",p))))}function yl({measured:e}){let t=e.nodes.map(n=>[g("a",{class:"button",href:`#node?kind=${n.kind}&id=${n.
id}`},n.kind," ",n.id),n.version,g("span",{class:Date.parse(e.time)-Date.parse(n.reported_at)>15e3?"bad":""},K(n.reported_at,e.time))]);return g(pe,{title:"Node\
s",columns:["Node","Version","Last report"],rows:t,empty:"No node has reported."})}function hl({tablets:e,bytes:t,unknown_sizes:n=0}){return n===0?V(t):n===e||t===
0?"size unknown":`at least ${V(t)}`}function wl({group:e,nodes:t,isOnly:n,measured:r,act:s}){return g("li",{class:"group"},g("b",null,e.id===0?"Zeros":`Group ${e.
id}`,Ge(e)&&g("span",{class:"bad"}," has no ",ke(e.id)?"majority":"leader")),g("ul",null,t.map(o=>g(xl,{key:o.address,node:o,measured:r,canDrain:o.kind==="alpha"&&
(o.draining||!Ge(e))&&!(n&&t.length===1),canLead:t.length>1&&o.kind==="alpha"&&!Ge(e),canReplace:!Ge(e),act:s}))),e.id>0&&g("span",{class:"dim"},e.tablets," ",e.
tablets===1?"tablet":"tablets",", ",hl(e)))}function xl({node:e,canDrain:t,canLead:n,canReplace:r,measured:s,act:o}){let a=`#node?kind=${e.kind}&id=${e.id}`,i=xn(
s,e);return g("li",{class:"row wrap"},g("i",{class:`dot ${e.unresponsive?"off":""}`}),g("a",{class:"button",href:a},e.kind," ",e.id),g("span",{class:"dim"},vn(e)),
e.unresponsive&&g("span",{class:"bad"},"does not respond",i&&`; last report ${K(i.reported_at,s.time)}`),g("span",{class:"small dim"},e.address,", ",e.version??
"version unknown"),n&&!e.leader&&!e.learner&&!e.unresponsive&&g("button",{disabled:q.value!=="",onClick:()=>o(()=>to(e.group,e.id))},"Let lead"),r&&e.unresponsive&&
g("a",{class:"button",href:a},"Replace\u2026"),t&&(!e.unresponsive||e.draining)&&g("button",{disabled:q.value!=="",onClick:()=>o(()=>eo(e.id,!e.draining))},e.draining?
"End draining":"Drain"))}function kl(){let[e,t]=bl("");return e===""?g("button",{class:"framed",onClick:()=>{hn().then(n=>t(`${n.command}
# ${n.note}`),n=>t(n.message))}},"Add a node\u2026"):g("code",{class:"command"},e)}function $l({queries:e,act:t}){return g("section",{class:"panel","aria-label":"\
Running queries"},g("div",{class:"head"},g("h2",null,"Running queries")),g("ul",{class:"groups"},e.map(n=>g("li",{class:"row",key:n.id},g("code",{class:"cut",title:n.
text},n.text.replace(/\s+/g," ")),g("span",{class:"fill"}),g("span",{class:"dim"},n.user," ",(n.age_ms/1e3).toFixed(1)," s, ",V(n.memory_bytes)),g("button",{class:"\
danger",onClick:()=>t(()=>io(n.id))},"Cancel")))))}function Sl({sites:e}){return g("section",{class:"panel","aria-label":"Sites"},g("div",{class:"head"},g("h2",
null,"Sites")),g("ul",{class:"groups"},e.topology.sites.filter(t=>!t.removed).map(t=>{let n=e.progress?.find(s=>s.site===t.name),r=n?.received?Math.max(0,Math.round(
(Date.now()-Date.parse(n.received))/1e3)):void 0;return g("li",{class:"row",key:t.id},g("i",{class:`dot ${n?.error?"off":""}`}),g("b",null,t.name),g("span",{class:"\
dim"},t.name===e.site?"this cluster":`${n?.merged.toLocaleString("en")??0} values and edges merged`,r!==void 0&&`, ${r} s behind`,t.leaving&&", leaving"),n?.error&&
g("span",{class:"bad"},n.error))})))}import{h as W,useEffect as ql,useState as Wo}from"../lib/preact.js";import{h as O,useEffect as bo,useRef as vo,useState as Ue}from"../lib/preact.js";function ot(e,t,n="text/plain"){let r=document.createElement("a");r.href=URL.createObjectURL(t instanceof Blob?t:new Blob([t],{type:n})),r.download=e,r.click(),
setTimeout(()=>URL.revokeObjectURL(r.href),1e4)}var go=2e8;function yo(e,t,n,r){let s=new Worker("/ui/dist/importer.js",{type:"module"}),o={kind:"start",file:e,...t,isDryRun:n,headers:pn()};return s.onmessage=
({data:a})=>r(a),s.postMessage(o),()=>s.terminate()}function ho(){let[e,t]=Ue(),[n,r]=Ue(!1),[s,o]=Ue(),a=vo(null);return ze(Ut)?e&&s?O(Nl,{file:e,choices:s,again:()=>(o(
void 0),t(void 0))}):O("div",{class:`import ${n?"over":""}`,onDragOver:i=>(i.preventDefault(),r(!0)),onDragLeave:()=>r(!1),onDrop:i=>(i.preventDefault(),r(!1),t(
i.dataTransfer?.files[0]))},O("p",null,"Drop a file here: CSV, Excel, Parquet, JSON, RDF or GraphML, also compressed or in a ZIP archive."),O("button",{class:"f\
ramed",onClick:()=>a.current?.click()},"Choose a file"),O("input",{ref:a,type:"file",hidden:!0,"aria-label":"File",onChange:i=>t(i.currentTarget.files?.[0])}),e&&
e.size>go&&O("p",null,"This file has ",V(e.size),". Load it with the command, which is faster: ",O("code",null,"dragg live -f ",e.name)),e&&e.size<=go&&O(Tl,{file:e,
start:o})):O("p",{class:"import dim"},"You may read data, but not change it.")}function Tl({file:e,start:t}){let[n,r]=Ue(),[s,o]=Ue(""),[a,i]=Ue(),l=a?.file===e?
a.column:"";bo(()=>(r(void 0),yo(e,{type:"",edgeColumn:l},!0,r)),[e,l]);let c=n?.plan,[d="",...u]=c?.file.split(`
`)??[],m=u.length===0&&d.startsWith(`${e.name}: `),p=l||/--edge-column (.+?) names each edge/.exec(c?.notes?.join(`
`)??"")?.[1];return O("div",{class:"chosen"},O("h2",null,e.name,", ",V(e.size)),n?.error&&O("p",{class:"bad"},n.error),!c&&!n?.error&&O("p",{role:"status"},"Che\
cking the file\u2026"),c&&O("p",null,c.records.toLocaleString("en")," records",m&&`, ${d.slice(e.name.length+2)}`,"."),c&&!m&&[d,...u].map(x=>O("p",null,x)),c?.
predicates&&O("p",{class:"dim"},"New predicates. Their types follow from all values; define them in Schema to choose others."),c?.predicates&&O("pre",{class:"mo\
no",tabIndex:0,"aria-label":"New predicates"},c.predicates.join(`
`)),c?.notes?.map(x=>O("p",{class:"warn"},x)),c?.notes?.some(x=>x.includes(" --"))&&O("p",{class:"dim"},"The flags are those of ",O("code",null,"dragg live -f ",
e.name),"."),p&&O("label",{class:"row"},O("input",{type:"checkbox",checked:l!=="",onChange:()=>i({file:e,column:l?"":p})}),"Name each edge by its ",p),u.length===
0&&c?.file.includes(": table ")&&O("label",{class:"row"},"Type of the new nodes ",O("input",{value:s,onInput:x=>o(x.currentTarget.value)})),c&&O("button",{class:"\
run",onClick:()=>t({type:u.length===0?s:"",edgeColumn:l})},"Import"))}function Nl({file:e,choices:t,again:n}){let[r,s]=Ue(),[o,a]=Ue(!1),i=vo(Date.now()).current,
l=o||r?.isDone===!0;bo(()=>l?void he():yo(e,t,!1,s),[l]);let{facts:c=0,skipped:d=[],notes:u=[],error:m="",counts:p,plan:x}=r??{},S=(Date.now()-i)/1e3,A=p&&x?.records?
(p.loaded+p.skipped)/x.records:0,f=w=>w.toLocaleString("en");return O("div",{class:"import"},O("h2",null,e.name),O("progress",{"aria-label":`Import of ${e.name}`,
value:A}),O("p",{role:"status"},f(c)," ",l?`facts imported in ${S.toFixed(1)} s`:`facts, ${f(Math.round(c/S))} a second`,!l&&A>.05&&`, ${Gt(S*(1-A)/A)} left`,".",
o&&" Stopped; the server may have stored some more.",r?.isDone&&!m&&p&&` ${f(p.records)} records read = ${f(p.loaded)} loaded + ${f(p.skipped)} skipped.`),m&&O(
"p",{class:"bad"},m),u.map(w=>O("p",{class:"warn"},w)),d.length>0&&O("p",{class:"warn"},d.length," skipped. The first: ",d[0].reason," ",O("button",{onClick:()=>ot(
"skipped.txt",d.map(w=>`# ${w.reason}
${w.text}
`).join(""))},"Save them")),O("div",{class:"row"},!l&&O("button",{onClick:()=>a(!0)},"Stop"),l&&O("button",{class:"framed",onClick:n},"Import another file")))}import{h as N,useEffect as Al,useState as Qt}from"../lib/preact.js";var Cl=e=>typeof e=="object"&&e!==null&&!Array.isArray(e),at=e=>typeof e=="number"||typeof e=="bigint"||e instanceof Number;function Je(e){let t=Array.isArray(e)?
e:[e];return t.every(n=>Cl(n)&&!("coordinates"in n))?t:[]}function hr(e){let t=new Map,n=(r,s)=>{for(let[o,a]of Object.entries(r)){let i=a===null?[]:Je(a);if(i.
length===0)continue;let l=[...s,o];if(t.set(JSON.stringify(l),l),l.length<20)for(let c of i)n(c,l)}};return n(e,[]),[...t.values()].sort((r,s)=>r.length-s.length)}
function wo(e){let t=hr(e);return t.find(n=>xo(e,n).reduce((r,s)=>r+s.nodes.length,0)>1)??t[0]??[]}function xo(e,t){let n=[{parent:void 0,nodes:[e]}];for(let r of t)
n=n.flatMap(({nodes:s})=>s.map(o=>({parent:o,nodes:o[r]==null?[]:Je(o[r])})));return n}function ko(e,t,n,r){let s=xo(e,t),o=new Set;for(let c of s.flatMap(d=>d.
nodes))for(let d of Object.keys(c))(d!=="uid"||n)&&o.add(d);let a=[...o],i=t.length>1&&s.filter(c=>c.nodes.length>0).length>1,l=s.flatMap(({parent:c,nodes:d})=>d.
map(u=>[...i?[r(c)]:[],...a.map(m=>$o(u[m],n))]));return wr(i?[t.at(-2),...a]:a,l)}function wr(e,t){return{columns:e.map((n,r)=>({name:n,isNumber:t.some(s=>s[r]!=
null)&&t.every(s=>s[r]==null||at(s[r]))})),rows:t}}function $o(e,t){if(e==null||at(e)||typeof e=="boolean")return e;let r=Je(e).map(s=>{let o=Object.keys(s).filter(
(l,c,d)=>l!=="uid"||t||d.length===1),[a,...i]=o.map(l=>$o(s[l],t));return i.length>0?`${J(a)} (${i.map(J).join("; ")})`:a});return r.length>0?r.length===1?r[0]:
r.map(J).join(", "):Array.isArray(e)?e.map(J).join(", "):J(e)}function J(e){return e==null?"":typeof e=="object"&&!at(e)?JSON.stringify(e):String(e).replace(/^(\d{4}-\d\d-\d\d)T00:00:00Z$/,
"$1")}function So(e,t,n){let r=(s,o)=>{if(s==null||o==null)return s==null?o==null?0:1:-1;let a=at(s)&&at(o)?+(s>o)-+(s<o):String(s).localeCompare(String(o),void 0,
{numeric:!0});return n?-a:a};return[...e].sort((s,o)=>r(s[t],o[t]))}function xr(e){let t=n=>{let r=typeof n=="string"&&/^(\s*[-=+@＝＋－＠]|[\t\r])/.test(n)?
`'${n}`:J(n);return/[",;\t\r\n]/.test(r)?`"${r.replaceAll('"','""')}"`:r};return[e.columns.map(n=>n.name),...e.rows].map(n=>n.map(t).join(",")).join(`
`)}function $r(e){if(!(typeof e!="object"||e===null||Array.isArray(e)||at(e)))return"$type"in e?e:{$type:"map",value:e}}function No({columns:e,rows:t}){let n=r=>{let s=$r(
r);return s&&"value"in s&&s.$type!=="map"?s.value:s||Array.isArray(r)?it(r):r};return wr(e,t.map(r=>r.map(n)))}function it(e){if(typeof e=="string")return`'${e.
replace(/['\\]/g,"\\$&")}'`;if(Array.isArray(e))return`[${e.map(it).join(", ")}]`;let t=$r(e);switch(t?.$type){case void 0:return String(e);case"map":return kr(
t.value);case"node":return`(${To(t.labels,t.properties)})`;case"relationship":return`[${To([t.type],t.properties)}]`;case"path":{let n=(r,s)=>r?r.start===s?`-${it(
r)}->`:`<-${it(r)}-`:"";return t.nodes.map((r,s)=>it(r)+n(t.relationships[s],r.id)).join("")}case"point":return`point(${kr({...t,$type:void 0})})`;case"float":return t.
value;default:return`${t.$type}(${it(t.value)})`}}function kr(e){return`{${Object.entries(e).flatMap(([n,r])=>r===void 0?[]:[`${et(n)}: ${it(r)}`]).join(", ")}}`}
function To(e,t){return`${e.map(n=>`:${et(n)}`).join("")} ${Object.keys(t).length>0?kr(t):""}`.trim()}function Co({rows:e},t){let n=new Map,r=new Map,s=o=>{if(Array.
isArray(o))return o.forEach(s);let a=$r(o);if(a?.$type==="map"&&s(Object.values(a.value)),a?.$type==="path"&&s([a.nodes,a.relationships]),a?.$type==="node"){let i=a.
id;n.set(i,{uid:i,label:t({...a.properties,uid:i}),type:a.labels[0]??"",edge:""})}if(a?.$type==="relationship"){let{start:i,end:l,type:c}=a;for(let d of[i,l])n.
has(d)||n.set(d,{uid:d,label:d,type:"",edge:""});i!==l&&r.set(`${i} ${c} ${l}`,{from:i,to:l,name:c})}};return s(e),{nodes:n,edges:r}}var Jt={nodes:new Map,edges:new Map},Ne=e=>e.type||e.edge||"node";function kn(e,t,n){return t.startsWith("~")?{from:n,to:e,name:t.slice(1)}:{from:e,to:n,name:t}}
function Sr(e,t,n){let r=new Map(e.nodes),s=new Map(e.edges);for(let a of t){let i=r.get(a.uid),l=a.label!==a.uid?a.label:i?.label??a.label;r.set(a.uid,{...a,label:l,
type:a.type||(i?.type??""),edge:i?.edge||a.edge})}let o=new Map;for(let a of s.values())o.set(`${a.from} ${a.to}`,a);for(let a of n){let i=o.get(`${a.to} ${a.from}`);
i&&i.name!==a.name||a.from===a.to||(s.set(`${a.from} ${a.name} ${a.to}`,a),o.set(`${a.from} ${a.to}`,a))}return{nodes:r,edges:s}}function Ol(e,t){let n=new Map,
r=[],s=(o,a)=>{let i=String(o.uid??"");if(i){let l=t(o),c=n.get(i),d=o["dgraph.type"]?.[0]??"";n.set(i,{uid:i,label:l===i&&c?c.label:l,type:d||(c?.type??""),edge:c?.
edge||a})}for(let[l,c]of Object.entries(o))for(let d of c===null?[]:Je(c))s(d,l.replace(/^~/,"")),i&&d.uid&&r.push(kn(i,l,String(d.uid)))};for(let[o,a]of Object.
entries(e))for(let i of Je(a))s(i,o);return Sr(Jt,[...n.values()],r)}var $n=(e,t)=>e?.rows?Co(e.rows,t):Ol(e?.data??{},t);function Oo(e,t){return{nodes:new Map(
[...e.nodes].filter(([n])=>n!==t)),edges:new Map([...e.edges].filter(([,n])=>n.from!==t&&n.to!==t))}}function Po(e,t,n){let r=new Map;for(let{from:i,to:l}of e.edges.
values())for(let c of[i,l])r.set(c,(r.get(c)??0)+1);let s=[...e.nodes.values()].sort((i,l)=>(r.get(l.uid)??0)-(r.get(i.uid)??0)).slice(0,t),o=new Map(s.map(i=>[
i.uid,i])),a=[...e.edges].filter(([,i])=>o.has(i.from)&&o.has(i.to)).slice(0,n);return{nodes:o,edges:new Map(a)}}function Sn(e){let t=new Map;for(let n of e.nodes.
values())t.set(Ne(n),(t.get(Ne(n))??0)+1);return[...t].sort((n,r)=>r[1]-n[1])}var Tr=25,Bt=()=>`uid dgraph.type ${qe.value.slice(0,3).map((e,t)=>`label${t}: ${wt(e)}`).join(" ")}`;function lt(e,t=""){let n=e.label0??e.label1??e.label2??we(
e);return{uid:String(e.uid),label:String(Array.isArray(n)?n[0]:n),type:lr(e),edge:t.replace(/^~/,"")}}function Nr(e){return e.filter(t=>t.type==="uid").flatMap(
t=>t.reverse?[t.predicate,`~${t.predicate}`]:[t.predicate])}async function Cr(e){let t=C.value.predicates.filter(l=>l.type!=="password"),n=t.filter(l=>l.type!==
"uid").map(l=>`${E(l.predicate)}${l.lang?"@*":""}`),r=Nr(t),s=r.map((l,c)=>`e${c}: count(${E(l)})`),[o]=await qt(`{ node(func: uid(${e})) { uid dgraph.type ${[...n,
...s].join(`
`)} } }`),a=o??{uid:e},i=l=>l!=="uid"&&l!=="dgraph.type"&&!/^e\d+$/.test(l);return{node:{...lt(a),label:ir(a).label},types:a["dgraph.type"]??[],values:Object.entries(
a).filter(([l])=>i(l)),edges:r.flatMap((l,c)=>Number(a[`e${c}`]??0)>0?[[l,Number(a[`e${c}`])]]:[])}}async function Lo(e,t,n=0){if(t.length===0)return{nodes:[],edges:[]};
let r=t.map((a,i)=>`e${i}: ${E(a)} (first: ${Tr}, offset: ${n}) { ${Bt()} }`),[s]=await qt(`{ node(func: uid(${e})) { ${r.join(`
`)} } }`),o=t.flatMap((a,i)=>[s?.[`e${i}`]??[]].flat().map(l=>({name:a,node:l})));return{nodes:o.map(({name:a,node:i})=>lt(i,a)),edges:o.map(({name:a,node:i})=>kn(
e,a,String(i.uid)))}}async function Tn(e){return(await qt(`{ nodes(func: uid(${e.join(", ")})) { ${Bt()} } }`)).map(n=>lt(n))}var Pl=200,Eo=12;function Ro(e,t,n,r){
let s=Nr(C.value.predicates).map(E).join(`
    `);return`{
  path as shortest(from: ${e}, to: ${t}, numpaths: ${n}, depth: ${r}) {
    ${s}
  }
  nodes(func: uid(path)) { ${Fe()} }
}`}async function Mo(e,t){let n=(await re(Ro(e,t,1,Eo))).data._path_?.[0],r=Number(n?._weight_??Eo),s=Ro(e,t,Pl,r);if(!n)return{nodes:[],edges:[],text:s};let o=((await re(
s)).data._path_??[]).flatMap(El),a=[...new Set(o.flatMap(i=>[i.from,i.to]))];return{nodes:await Tn(a),edges:o,text:s}}function El(e){let t=[];for(let n=e;n;){let r=Object.
entries(n).find(([,s])=>typeof s=="object"&&s!==null);if(!r)break;t.push(kn(String(n.uid),r[0],String(r[1].uid))),n=r[1]}return t}async function Ao(){let e=C.value.
types.map(r=>r.name);if(e.length===0)return[];let{data:t}=await re(`{ ${e.map((r,s)=>`t${s}(func: type(${E(r)})) { count(uid) }`).join(`
`)} }`);return e.map((r,s)=>[r,Number(t[`t${s}`]?.[0]?.count??0)]).filter(([,r])=>r>0).sort((r,s)=>s[1]-r[1])}async function jo(e){let t=Nr(C.value.predicates).
slice(0,20),n=t.map((a,i)=>`c${i} as count(${E(a)})`).join(`
`),r=t.map((a,i)=>`c${i}`).join(" + "),s=t.length>0?"orderdesc: val(n), ":"";return(await qt(`{
  ${t.length>0?`var(func: type(${E(e)})) { ${n} n as math(${r}) }`:""}
  nodes(func: ${t.length>0?"uid(n)":`type(${E(e)})`}, ${s}first: 12) { ${Bt()} }
}`)).map(a=>({uid:String(a.uid),label:lt(a).label,type:e}))}var _o=e=>({uid:"_:new",startTs:0,types:e?[e]:[],values:{},edges:{}}),Nt=e=>e.replace(/@[\w-]*$/,""),Rl=200;async function Ht(e){let t=C.value.predicates.filter(
a=>a.type!=="password"),n=t.map((a,i)=>a.type==="uid"?`e${i}: ${E(a.predicate)} (first: ${Rl}) { ${Bt()} }`:E(a.predicate)+(a.lang?"@*":"")),{data:r,extensions:s}=await h(
"/query",{type:"application/dql",body:`{ node(func: uid(${e})) { dgraph.type ${n.join(`
`)} } }`}),o={uid:e,startTs:s.txn.start_ts,types:[],values:{},edges:{}};for(let[a,i]of Object.entries(r.node[0]??{})){let l=/^e(\d+)$/.exec(a);a==="dgraph.type"?
o.types=i:l?o.edges[t[Number(l[1])].predicate]=[i].flat().map(c=>({uid:String(c.uid),label:lt(c).label,type:lt(c).type})):o.values[a]=[i].flat().map(c=>typeof c==
"object"?JSON.stringify(c):String(c))}return o}function Io(e){let t=new Set([...Object.keys(e.values).map(Nt),...Object.keys(e.edges)]);for(let n of C.value.types)
if(e.types.includes(n.name))for(let{name:r}of n.fields)t.add(r);return[...t].flatMap(n=>B.value.get(n)??[]).sort((n,r)=>+(n.type==="uid")-+(r.type==="uid"))}function Pr(e,t){
let n=t.uid.startsWith("_:")?t.uid:`<${t.uid}>`,r=[],s=[];for(let o of new Set([...Object.keys(e.values),...Object.keys(t.values)])){let[a,i]=[e.values[o]??[],(t.
values[o]??[]).filter(u=>u!=="")],l=Nt(o),c=o.slice(l.length),d=B.value.get(l)?.list;if(d)for(let u of a)i.includes(u)||r.push(`${n} <${l}> ${JSON.stringify(u)}\
 .`);!d&&a.length>0&&i.length===0&&r.push(`${n} <${o}> * .`);for(let u of i)a.includes(u)||s.push(`${n} <${l}> ${JSON.stringify(u)}${c} .`)}for(let o of new Set(
[...Object.keys(e.edges),...Object.keys(t.edges)])){let[a,i]=[e.edges[o]??[],t.edges[o]??[]].map(l=>l.map(c=>c.uid));for(let l of a)i.includes(l)||r.push(`${n} \
<${o}> <${l}> .`);for(let l of i)a.includes(l)||s.push(`${n} <${o}> <${l}> .`)}for(let o of t.types)(!e.types.includes(o)||t.uid.startsWith("_:"))&&s.push(`${n}\
 <dgraph.type> ${JSON.stringify(o)} .`);for(let o of e.types)t.types.includes(o)||r.push(`${n} <dgraph.type> ${JSON.stringify(o)} .`);return{remove:r,set:s}}function Do(e,t,n){
let r={...n,values:{},edges:{},types:Or(!0,String,e.types,t.types,n.types)};for(let s of Object.keys({...n.values,...t.values})){let o=B.value.get(Nt(s))?.list===
!0;r.values[s]=Or(o,String,e.values[s],t.values[s],n.values[s])}for(let s of Object.keys({...n.edges,...t.edges})){let o=B.value.get(s)?.list===!0;r.edges[s]=Or(
o,a=>a.uid,e.edges[s],t.edges[s],n.edges[s])}return r}function Or(e,t,n=[],r=[],s=[]){let[o,a]=[new Set(n.map(t)),new Set(r.map(t))],i=r.filter(d=>!o.has(t(d)));
if(!e&&i.length>0)return i;let l=new Set(i.map(t));return[...s.filter(d=>!l.has(t(d))&&(a.has(t(d))||!o.has(t(d)))),...i]}async function qo(e,t){let{remove:n,set:r}=Pr(
e,t),s=e.startTs>0?`&startTs=${e.startTs}`:"",{data:o}=await h(`/mutate?commitNow=true${s}`,{type:"application/rdf",body:`{ delete {
${n.join(`
`)}
} set {
${r.join(`
`)}
} }`});return o.uids.new??t.uid}async function Fo(e){let t=[...Object.keys(e.values).map(Nt),...Object.keys(e.edges),"dgraph.type"].map(n=>`<${e.uid}> <${n}> * \
.`);await h("/mutate?commitNow=true",{type:"application/rdf",body:`{ delete {
${[...new Set(t)].join(`
`)}
} }`})}import{h as ct,useEffect as Ll,useId as Ml,useState as Er}from"../lib/preact.js";function Ct({label:e,choose:t}){let n=Ml(),[r,s]=Er(""),[o,a]=Er(),[i,l]=Er(0);Ll(()=>{if(r.trim()===""){a(void 0);return}let u=new AbortController,m=setTimeout(
()=>{mn(r,10,u.signal).then(p=>{u.signal.aborted||(a(p),l(0))},()=>{})},60);return()=>{clearTimeout(m),u.abort()}},[r]);let c=u=>{u&&(s(""),t(u))},d=u=>{let m=o?.
length??0;if(u.key==="ArrowDown"||u.key==="ArrowUp")l((i+(u.key==="ArrowDown"?1:-1)+m)%Math.max(1,m));else if(u.key==="Enter")c(o?.[i]);else if(u.key==="Escape")
s("");else return;u.preventDefault()};return ct("div",{class:"search"},ct("input",{type:"text",role:"combobox","aria-label":e,placeholder:`${e}\u2026`,"aria-exp\
anded":o!==void 0,"aria-controls":n,"aria-activedescendant":o?.length?`${n}-${i}`:void 0,value:r,onInput:u=>s(u.currentTarget.value),onKeyDown:d}),ct("ul",{id:n,
role:"listbox","aria-label":"Nodes",hidden:o===void 0},o?.map((u,m)=>ct("li",{id:`${n}-${m}`,role:"option","aria-selected":m===i,onClick:()=>c(u)},ct("span",{class:"\
cut"},u.label)," ",ct("span",{class:"dim"},u.type||u.uid))),o?.length===0&&ct("li",{role:"option","aria-selected":"false",class:"dim"},"No name contains \u201C",
r,"\u201D")))}function Go({initial:e,saved:t,deleted:n}){let[r,s]=Qt(e),[o,a]=Qt(e),[i,l]=Qt({}),[c,d]=Qt(""),[u,m]=Qt([]);Al(()=>{s(e),a(e),l({})},[e]);let{remove:p,set:x}=Pr(
r,o),S=new Set([...p,...x].map(k=>k.split(" ")[1])).size,A=[...new Set([...Io(o),...C.value.predicates.filter(k=>u.includes(k.predicate))])],f=C.value.predicates.
filter(k=>!A.includes(k)&&k.type!=="password"),w=async()=>{d("");try{let k=await qo(r,o);l({}),t(k)}catch(k){if(!(k instanceof U&&["aborted","conflict"].includes(
k.class))||o.uid==="_:new"){d(k.message);return}let Ke=await Ht(o.uid),Ci=Object.keys({...r.values,...Ke.values}).filter(At=>String(r.values[At])!==String(Ke.values[At]));
l(Object.fromEntries(Ci.map(At=>[At,Ke.values[At]??[]]))),s(Ke),a(Do(r,o,Ke)),d("Someone else has changed this node. Check the marked values, and save again.")}},
T=(k,ne)=>a({...o,values:{...o.values,[k]:ne}}),Ie=(k,ne)=>a({...o,edges:{...o.edges,[k]:ne}}),Qn=()=>{Fo(r).then(n,k=>d(k.message))};return N("form",{class:"no\
de-form",onSubmit:k=>(k.preventDefault(),void w())},N("div",{class:"scroll fields"},N("label",null,N("span",null,"type"),N("input",{value:o.types.join(" "),list:"\
types",onChange:k=>a({...o,types:k.currentTarget.value.split(/\s+/).filter(Boolean)})})),N("datalist",{id:"types"},C.value.types.map(k=>N("option",null,k.name))),
A.map(k=>k.type==="uid"?N(Dl,{key:k.predicate,name:k.predicate,nodes:o.edges[k.predicate]??[],isList:k.list===!0,change:ne=>Ie(k.predicate,ne)}):jl(k,o).map(ne=>N(
_l,{key:ne,field:ne,predicate:k,values:o.values[ne]??[],theirs:i[ne],change:Ke=>T(ne,Ke)}))),f.length>0&&N("select",{"aria-label":"Add a field",value:"",onChange:k=>m(
[...u,k.currentTarget.value])},N("option",{value:""},"Add a field\u2026"),f.map(k=>N("option",null,k.predicate)))),c&&N("p",{class:"notice bad",role:"alert"},c),
N("div",{class:"bar"},N("button",{class:"run",disabled:S===0},"Save",S>0&&` ${S} ${S===1?"change":"changes"}`),N("button",{type:"button",disabled:S===0,onClick:()=>a(
r)},"Undo"),N("span",{class:"fill"}),o.uid!=="_:new"&&N("button",{type:"button",class:"danger",onClick:()=>confirm(`Delete all values and edges of ${o.uid}?`)&&
Qn()},"Delete\u2026")))}function jl(e,t){let n=Object.keys(t.values).filter(r=>Nt(r)===e.predicate);return n.length>0?n:[e.lang?`${e.predicate}@en`:e.predicate]}
function _l({field:e,predicate:t,values:n,theirs:r,change:s}){let o=!ze(Ut,t.predicate),a=o?`You may read ${t.predicate}, but not change it.`:void 0,i=(d,u)=>N(
Il,{label:u,type:t.type,isFixed:o,value:n[d]??"",change:m=>s(Object.assign([...n],{[d]:m}))}),l=N("span",null,e," ",N("i",{class:"small dim"},t.type)),c=r&&N("e\
m",{class:"warn"},"Now: ",r.join(", ")||"deleted");return t.list?N("div",{class:"edges",role:"group","aria-label":e,title:a},l,N("ul",null,[...n,""].map((d,u)=>N(
"li",{key:u},i(u,u<n.length?`${e} ${u+1}`:`Add to ${e}`)))),c):N("label",{title:a},l,i(0),c)}function Il({label:e,type:t,isFixed:n,value:r,change:s}){return t===
"bool"?N("select",{disabled:n,value:r,onChange:o=>s(o.currentTarget.value)},N("option",{value:""},"\u2013"),N("option",null,"true"),N("option",null,"false")):t===
"string"||t==="default"?N("textarea",{"aria-label":e,disabled:n,rows:Math.min(6,r.split(`
`).length),value:r,onInput:o=>s(o.currentTarget.value)}):N("input",{"aria-label":e,disabled:n,value:J(r),inputMode:["int","float","bigfloat"].includes(t)?"decim\
al":void 0,onInput:o=>s(o.currentTarget.value)})}function Dl({name:e,nodes:t,isList:n,change:r}){let s=!ze(Ut,e);return N("div",{class:"edges",role:"group","ari\
a-label":e},N("span",null,e),N("ul",null,t.map(o=>N("li",{key:o.uid},N("a",{href:`#data?node=${o.uid}`},o.label),N("button",{type:"button",disabled:s,"aria-labe\
l":`Remove ${o.label}`,onClick:()=>r(t.filter(a=>a!==o))},"\xD7"))),!s&&N("li",null,N(Ct,{label:`Add to ${e}`,choose:o=>r(n?[...t.filter(a=>a.uid!==o.uid),o]:[o])}))))}function zo(){let e=oe.value.parameters.get("node"),t=oe.value.parameters.get("type"),[n,r]=Wo(),[s,o]=Wo("");ql(()=>{e&&De.value?Ht(e).then(r,i=>o(i.message)):
r(t===null?void 0:_o(t))},[e,t,De.value]);let a=i=>{o(`Saved ${i}.`),i===e?Ht(i).then(r):D("data",{node:i})};return W("main",{class:"data"},W("section",{class:"\
panel","aria-label":"Edit"},W("div",{class:"head"},W("h1",{class:"cut"},n?e?we({...n.values,uid:e}):"New node":"Edit a node"),W(Ct,{label:"Find a node",choose:i=>(o(
""),D("data",{node:i.uid}))}),W("span",{class:"fill"}),e&&W("a",{href:`#explore?node=${e}`},"Explore"),W("select",{"aria-label":"New node",value:"",onChange:i=>D(
"data",{type:i.currentTarget.value==="-"?"":i.currentTarget.value})},W("option",{value:""},"New node\u2026"),C.value.types.map(i=>W("option",null,i.name)),W("op\
tion",{value:"-"},"without a type"))),s&&W("p",{class:"notice",role:"status"},s),n?W(Go,{initial:n,saved:a,deleted:()=>(o(`Deleted ${e}.`),D("data"))}):W("div",
{class:"empty"},W("h2",null,"Change values and edges"),W("p",{class:"dim"},"Find a node by its name or uid, or add a new one. Nothing is saved until you say so."))),
W("section",{class:"panel","aria-label":"Import"},W("div",{class:"head"},W("h2",null,"Import")),W(ho,null)))}import{h as M,useEffect as jr,useState as ra}from"../lib/preact.js";import{signal as Vt}from"../lib/preact.js";import{signal as Fl}from"../lib/preact.js";var ie=Fl(void 0);var Ot=class{graph=Vt(Jt);selected=Vt([]);details=Vt(void 0);crumbs=Vt([]);notice=Vt("");connection="";walks=[];roots=[];offsets=new Map;constructor(t=Jt){this.
graph.value=t}async complete(){let t=[...this.graph.value.nodes.values()].filter(n=>!n.type||n.label===n.uid).map(n=>n.uid);t.length>0&&t.length<=5e3&&this.add(
await Tn(t),[])}add(t,n){this.graph.value=Sr(this.graph.value,t,n)}async show(t){this.graph.value.nodes.has(t)||(this.roots.push(t),this.add(await Tn([t]),[])),
await this.select(t)}async select(t){this.notice.value="";let n=this.selected.value.filter(o=>o!==t&&this.graph.value.nodes.has(o)).slice(-1);this.selected.value=
t?[...n,t]:[];let r=t&&this.graph.value.nodes.get(t);if(!r){this.details.value=void 0;return}this.crumbs.value=[...this.crumbs.value.filter(o=>o.uid!==t),r].slice(
-8);let s=await Cr(t);this.selected.value.at(-1)===t&&(this.details.value=s),ie.value={kind:"selected",subject:r.label}}async expand(t,n){let r=this.details.value?.
node.uid===t?this.details.value:await Cr(t),s=n?[n]:r.edges.map(([l])=>l),o=n?this.offsets.get(`${t} ${n}`)??0:0,{nodes:a,edges:i}=await Lo(t,s,o);for(let l of s)
this.walks.some(c=>c.uid===t&&c.edge===l)||this.walks.push({uid:t,edge:l}),this.offsets.set(`${t} ${l}`,o+Tr);this.add(a,i),this.connection="",ie.value={kind:"e\
xpanded",subject:this.graph.value.nodes.get(t)?.label??t}}shown=(t,n)=>this.offsets.get(`${t} ${n}`)??0;hide(t){this.graph.value=Oo(this.graph.value,t),this.select()}async connect(){
let[t,n]=this.selected.value,{nodes:r,edges:s,text:o}=await Mo(t,n);this.add(r,s);let a=c=>this.graph.value.nodes.get(c)?.label??c;this.selected.value=[t,n],ie.
value={kind:"connected",subject:`${a(t)}, ${a(n)}`};let i=r.filter(c=>c.uid!==t&&c.uid!==n);this.connection=`# How are ${a(t)} and ${a(n)} connected?
${o}
`;let l=`${a(t)} and ${a(n)}`;this.notice.value=s.length===0?`No path connects ${l}.`:i.length===0?`${l} are neighbours: ${s.map(c=>c.name).join(", ")}.`:`${l} \
are connected through ${Gl(i)}.`}clear(){[this.walks,this.roots]=[[],[]],this.offsets.clear(),this.connection="",[this.graph.value,this.crumbs.value]=[Jt,[]],this.
select()}queryText(){if(this.connection)return this.connection;let t=(r,s,o)=>{let a="  ".repeat(s),i=[`${a}${Fe()}`];for(let{edge:l}of this.walks.filter(c=>c.uid===
r)){let c=this.neighbours(r,l).find(d=>!o.includes(d)&&this.walks.some(u=>u.uid===d));i.push(`${a}${E(l)} {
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
name===s&&a===t?[i]:[]})}};function Gl(e){let t=new Map;for(let n of e)t.set(Ne(n),[...t.get(Ne(n))??[],n.label]);return[...t].sort((n,r)=>n[1].length-r[1].length).
map(([n,r])=>`${n}: ${r.sort().slice(0,5).join(", ")}${r.length>5?` and ${r.length-5} more`:""}`).join("; ")}import{signal as Wl}from"../lib/preact.js";var le=Wl(void 0);import{h as Ce,useEffect as Nn,useLayoutEffect as Ul,useMemo as Qo,useRef as Cn,useState as Jl}from"../lib/preact.js";var Jo="dragg.colours";var dt=new Map(JSON.parse(localStorage.getItem(Jo)??"[]"));function Uo(e){let t=Array.from({length:8},(n,r)=>e.filter(s=>s===r).length);return t.indexOf(Math.min(
...t))}function Bo(e,t,n){let r=dt.size;for(let o of e)t.has(o)&&!dt.has(o)&&dt.set(o,Uo([...dt.values()]));dt.size>r&&localStorage.setItem(Jo,JSON.stringify([...dt].
slice(-1e3)));let s=new Map(e.filter(o=>t.has(o)).map(o=>[o,dt.get(o)]));for(let o of e.filter(a=>!t.has(a))){let[a,i]=[[...s.values()],n.get(o)];s.set(o,i!==void 0&&
!a.includes(i)?i:Uo([...a,...n.values()]))}return s}function Ho(e,t){let n=new Map,r=o=>{let{left:a,top:i}=e.getBoundingClientRect();return{x:o.clientX-a,y:o.clientY-i}};e.addEventListener("pointerdown",o=>{e.setPointerCapture(
o.pointerId),n.set(o.pointerId,r(o)),t({kind:"move",...r(o)}),t(n.size===1?{kind:"down",...r(o)}:{kind:"release"})}),e.addEventListener("pointermove",o=>{let a=[
...n.values()];n.has(o.pointerId)&&n.set(o.pointerId,r(o));let[i,l]=n.values();if(!i||!l){t({kind:"move",...r(o)});return}let c=Math.hypot(i.x-l.x,i.y-l.y),d=Math.
hypot(a[0].x-a[1].x,a[0].y-a[1].y);t({kind:"wheel",x:(i.x+l.x)/2,y:(i.y+l.y)/2,factor:c/Math.max(d,1)})});let s=o=>{n.delete(o.pointerId)&&n.size===0&&t({kind:"\
up",...r(o)})};e.addEventListener("pointerup",s),e.addEventListener("pointercancel",s),e.addEventListener("wheel",o=>{o.preventDefault(),t({kind:"wheel",...r(o),
factor:Math.exp(-o.deltaY/(o.ctrlKey?100:400))})})}var Bl={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function Pt({graph:e,selected:t,select:n,expand:r,hide:s,panel:o}){let a=Cn(null),i=Cn(
void 0),l=Cn({select:n});l.current={select:n};let[c,d]=Jl(new Set),u=Qo(()=>Sn(e),[e]),m=Cn(new Map);m.current=Qo(()=>{let f=new Set([...e.nodes.values()].map(w=>w.
type));return Bo(u.map(([w])=>w),f,m.current)},[e]),Ul(()=>{le.value==="graph"&&(le.value=void 0,a.current.querySelector(".twin").focus())},[le.value]);let p=(f,w=[])=>i.
current?.postMessage(f,w);Nn(()=>{let f=document.createElement("canvas");f.setAttribute("aria-hidden","true"),a.current.prepend(f);let w=new Worker("/ui/dist/wo\
rker.js",{type:"module"});i.current=w;let T=f.transferControlToOffscreen();p({kind:"canvas",canvas:T,font:new URL("/ui/lib/inter.woff2",location.href).href},[T]),
w.onmessage=({data:k})=>{k.kind==="picked"?l.current.select(k.id,k.again):k.kind==="pointing"?f.style.cursor=k.id?"pointer":"":a.current?.dispatchEvent(new CustomEvent(
"report",{detail:k}))},Ho(f,p);let Ie=new ResizeObserver(()=>{if(!a.current)return;let{clientWidth:k,clientHeight:ne}=a.current;k===0||ne===0||(p({kind:"panels",
...Vo(a.current,k)}),p({kind:"size",width:k,height:ne,ratio:devicePixelRatio}))});Ie.observe(a.current);let Qn=()=>p({kind:"report"});return a.current.addEventListener(
"askreport",Qn),()=>{Ie.disconnect(),w.terminate(),f.remove()}},[]),Nn(()=>{let f=Array.from({length:8},(w,T)=>Se(`n${T+1}`));p({kind:"colours",colours:{panel:Se(
"panel"),ink:Se("ink"),dim:Se("dim"),edge:Se("edge"),go:Se("go"),groups:f}})},[kt.value]),Nn(()=>{let f=[...e.nodes.values()].filter(T=>!c.has(Ne(T))),w=new Set(
f.map(T=>T.uid));p({kind:"graph",nodes:f.map(T=>({id:T.uid,label:T.label,group:m.current.get(Ne(T))})),edges:[...e.edges.values()].filter(T=>w.has(T.from)&&w.has(
T.to))})},[e,c]),Nn(()=>{p({kind:"select",ids:t}),p({kind:"panels",...Vo(a.current,a.current.clientWidth)})},[t.join()]);let x=t.at(-1),S=f=>{if(f.target!==f.currentTarget||
f.ctrlKey||f.metaKey||f.altKey)return;let w=Bl[f.key],T=f.key.toLowerCase();if(w)p({kind:"walk",x:w[0],y:w[1]});else if((T==="enter"||T==="e")&&x)r(x);else if(T===
"h"&&x)s?.(x);else if(T==="escape")n(void 0,!1);else if(T==="+"||T==="-")p({kind:"zoom",factor:T==="+"?1.3:1/1.3});else if(T==="f")p({kind:"fit"});else return;f.
preventDefault()},A=f=>{let w=new Set(c);w.delete(f)||w.add(f),d(w)};return Ce("div",{class:"graph",ref:a},Ce("div",{class:"twin",role:"listbox",tabIndex:0,"ari\
a-label":`Graph of ${e.nodes.size} nodes and ${e.edges.size} edges. Arrows follow edges, ${s?"E expands, H hides":"E edits"}.`,"aria-activedescendant":x&&`node-${x}`,
onKeyDown:S},[...e.nodes.values()].filter((f,w)=>w<100||f.uid===x).map(f=>Ce("span",{role:"option",id:`node-${f.uid}`,key:f.uid,"aria-selected":f.uid===x},f.label,
", ",Ne(f)))),Ce("div",{class:"legend"},u.slice(0,10).map(([f,w])=>Ce("button",{"aria-pressed":!c.has(f),onClick:()=>A(f)},Ce("i",{class:"dot",style:{background:`\
var(--n${m.current.get(f)+1})`}}),f," ",Ce("span",null,w.toLocaleString("en"))))),Ce("div",{class:"zoom"},Ce("button",{"aria-label":"Zoom out",onClick:()=>p({kind:"\
zoom",factor:1/1.3})},"\u2212"),Ce("button",{onClick:()=>p({kind:"fit"})},"Fit"),Ce("button",{"aria-label":"Zoom in",onClick:()=>p({kind:"zoom",factor:1.3})},"+")),
o)}function Vo(e,t){let{left:n,top:r}=e.getBoundingClientRect(),s=[...e.querySelectorAll(".legend, .zoom, .node")].map(o=>{let a=o.getBoundingClientRect();return{
left:a.left-n-8,right:a.right-n+8,top:a.top-r-8,bottom:a.bottom-r+8}});return{boxes:s,reserved:t<600?s:[...s,{left:t-286,right:t,top:0,bottom:290}]}}import{h as F}from"../lib/preact.js";function On({exploration:e}){let t=e.selected.value.at(-1),n=t?e.graph.value.nodes.get(t):void 0;if(!n)return null;let r=e.details.value?.node.uid===t?e.details.
value:void 0,s=e.selected.value.length>1?e.graph.value.nodes.get(e.selected.value[0]):void 0,o=a=>{a.catch(i=>e.notice.value=i.message)};return F("aside",{class:"\
node","aria-label":"Selected node"},F("header",null,F("h2",{class:"cut",title:n.label},n.label),F("button",{"aria-label":"Close",onClick:()=>o(e.select())},"\xD7")),
F("p",{class:"dim"},r?.types.join(", ")||Ne(n)," ",F("code",null,n.uid)),F("dl",null,r?.values.filter(([,a])=>J(a)!==n.label).map(([a,i])=>F("div",null,F("dt",null,
a),F("dd",{title:J(i)},Array.isArray(i)?i.map(J).join(", "):J(i))))),F("ul",null,r?.edges.map(([a,i])=>{let l=e.shown(n.uid,a);return F("li",null,F("button",{class:"\
mono",disabled:l>=i,onClick:()=>o(e.expand(n.uid,a))},a),F("span",null,l>0&&l<i?`${l} of ${i}`:i.toLocaleString("en")))})),s&&F("button",{class:"framed",onClick:()=>o(
e.connect())},"How is it connected to ",s.label,"?"),F("footer",null,F("button",{onClick:()=>o(e.expand(n.uid))},"Expand ",F("kbd",null,"E")),F("button",{onClick:()=>e.
hide(n.uid)},"Hide ",F("kbd",null,"H")),F("button",{onClick:()=>D("data",{node:n.uid})},"Edit")))}import{computed as Xo,signal as Lr}from"../lib/preact.js";import{signal as Hl}from"../lib/preact.js";async function Ko(e,t={}){let n=Object.entries(t.values??{}).map(([u,m])=>`${JSON.stringify(u.slice(1))}:${Ql(u,m)}`),r=t.explain?"reads":t.effect??"reads",s={reads:"\
ro=true",writes:"commitNow=false",commits:"commitNow=true"}[r],{data:o,extensions:a}=await h(`/cypher?${s}&${t.explain?"explain":"profile"}=true&response-size=${or}`,
{type:"application/json",body:`{"query":${JSON.stringify(e)},"parameters":{${n.join()}}}`,signal:t.signal}).catch(Vl),{txn:i,counters:l,warnings:c=[]}=a,d=l&&(Object.
entries(l).map(([u,m])=>`${u.replace("-"," ")}: ${m}`).join(", ")||"no changes");return{data:{},rows:o,milliseconds:(a.server_latency?.total_ns??0)/1e6,plan:Rr(
a.profile??a.explain??[]),unknownPredicates:[],warnings:c,changes:d,pending:r==="writes"?{startTs:i.start_ts,hash:i.hash??"",keys:[],preds:[],predicates:[],edges:0,
uids:{},warnings:c,changes:d}:void 0}}function Ql(e,t){try{return JSON.parse(t),t}catch{if(/^\s*["[{]/.test(t))throw new Error(`${e} is not JSON: write strings \
and keys in double quotes, as in ["a", "b"] or {"a": 1}`);return JSON.stringify(/^\s*'(.*)'\s*$/.exec(t)?.[1]?.replace(/\\(['\\])/g,"$1")??t)}}function Vl(e){throw e instanceof
U&&(e.message=e.message.replace(/ \(offset: \d+\)\)\n"[^\n]*"\n *\^$/,")")),e}var Rr=e=>e.map(({operator:t,details:n,estimated_rows:r,cost:s,plans:o=[]})=>({name:t,
operation:n,estimate:r,cost:s,steps:o.length===1?Rr(o[0]):o.map((a,i)=>({name:`Part ${i+1}`,operation:"",steps:Rr(a)}))})),Kt=Hl([]);async function Yo(){let e=async t=>{
let n=`SHOW ${t?"PROCEDURES":"FUNCTIONS"} YIELD name, description`,{data:r}=await h("/cypher?ro=true",{type:"text/plain",body:n});return r.rows.map(([s,o])=>({name:String(
s),description:String(o),isProcedure:t}))};Kt.value.length===0&&(Kt.value=(await Promise.all([e(!1),e(!0)])).flat())}var Pn="dragg.queries",Zo=JSON.parse(localStorage.getItem(Pn)??"[]"),H=Lr(Zo.length>0?Zo:[{id:1,text:"",values:{}}]),Be=Lr(Number(sessionStorage.getItem(Pn))||H.
value[0].id),X=Xo(()=>H.value.find(e=>e.id===Be.value)??H.value[0]),Oe=Lr({}),me=Xo(()=>Oe.value[X.value.id]??{text:""});H.subscribe(e=>localStorage.setItem(Pn,
JSON.stringify(e)));Be.subscribe(e=>sessionStorage.setItem(Pn,String(e)));function En(e){let{id:t}=X.value;H.value=H.value.map(n=>n.id===t?{...n,...e}:n)}function fe(e,t={}){
let n=H.value.find(s=>s.text===e)??(e?H.value.find(s=>s.text.trim()===""):void 0);if(n){Be.value=n.id,En({text:e,values:t});return}let r=1+Math.max(...H.value.map(
s=>s.id));H.value=[...H.value,{id:r,text:e,values:t}],Be.value=r}function ea(e){Oe.value[e]?.abort?.abort();let t=H.value.filter(r=>r.id!==e),n=H.value.findIndex(
r=>r.id===e);H.value=t.length>0?t:[{id:e+1,text:"",values:{}}],Be.value===e&&(Be.value=(H.value[n]??H.value.at(-1)).id)}var Mr=e=>Ae(e.text);async function _e(e=!1){
let{id:t,text:n}=X.value;if(n.trim()==="")return;let r=Kl(X.value),s=new AbortController,o=Oe.value[t];o?.abort?.abort();let a=l=>{Oe.value[t]?.abort===s&&(Oe.value=
{...Oe.value,[t]:{...Oe.value[t],abort:void 0,started:void 0,...l}})};o?.pending&&ar(o.pending,!1).catch(()=>{}),Oe.value={...Oe.value,[t]:{text:n,result:o?.result,
plan:o?.plan,started:Date.now(),abort:s}};let i=z(n)?Ko:re;try{if(!z(n)&&dn(n))a({pending:await Rs(n,s.signal)});else if(z(n)&&Xn(n))a({result:void 0,plan:(await i(
n,{values:r,explain:!0,signal:s.signal})).plan});else if(e)a({plan:(await i(n,{values:r,explain:e,signal:s.signal})).plan});else{let l=await i(n,{values:r,effect:an(
n),signal:s.signal}),c=l.changes&&!l.pending;a({result:l,plan:l.plan,pending:l.pending,message:c?`Saved (${l.changes}).`:void 0}),c&&he(),dr({text:n,values:r,milliseconds:l.
milliseconds})}}catch(l){if(s.signal.aborted){a({});return}a({error:l}),dr({text:n,values:r,error:l.message})}}async function Ar(e){let{id:t}=X.value,{pending:n,
...r}=me.value;if(!n)return;let s=o=>Oe.value={...Oe.value,[t]:{...r,...o}};try{await ar(n,e);let o=Object.values(n.uids);s({message:e?o.length>0?`Saved. New no\
des: ${o.slice(0,5).join(", ")}${o.length>5?" \u2026":""}`:"Saved.":"Nothing was changed."}),e&&await he()}catch(o){s({error:o})}}var ta=()=>me.value.abort?.abort();
function Kl(e){return Object.fromEntries(un(e.text).flatMap(({name:t})=>e.values[t]?[[t,e.values[t]]]:[]))}function na(e){let t=Object.keys(e.values).length>0?`\
&values=${encodeURIComponent(JSON.stringify(e.values))}`:"";return`${location.origin}/#query?text=${encodeURIComponent(e.text)}${t}`}var Z=new Ot,Et=e=>{Z.notice.value=e.message};function sa(e){le.value="graph",Z.show(e).catch(Et)}function oa(){let e=Z.graph.value,t=oe.value.parameters.get("n\
ode")??"";jr(()=>{t.split(",").filter(o=>/^0x[0-9a-f]+$/.test(o)&&!Z.graph.value.nodes.has(o)).reduce((o,a)=>o.then(()=>Z.show(a)),Promise.resolve()).catch(Et)},
[t]);let n=Z.crumbs.value;jr(()=>gn("explore",n.length>0?{node:n.map(s=>s.uid).join(",")}:{}),[n]);let r=()=>{fe(Z.queryText()),D("query")};return M("main",{class:"\
explore"},M("section",{class:"panel","aria-label":"Explore"},M("div",{class:"head"},M("h1",{class:"hidden"},"Explore"),M(Ct,{label:"Find a node",choose:s=>sa(s.
uid)}),M("ol",{class:"crumbs","aria-label":"Path"},n.map(s=>M("li",null,M("button",{class:"cut",onClick:()=>{Z.select(s.uid).catch(Et)}},s.label)))),M("span",{class:"\
fill"}),e.nodes.size>0&&M("button",{onClick:()=>Z.clear()},"Clear"),e.nodes.size>0&&M("button",{class:"framed",onClick:r},"Show as query")),Z.notice.value&&M("p",
{class:"notice",role:"status"},Z.notice.value),e.nodes.size===0?M(Yl,null):M(Pt,{graph:e,selected:Z.selected.value,expand:s=>{Z.expand(s).catch(Et)},select:(s,o)=>{
(o?Z.expand(s):Z.select(s)).catch(Et)},hide:s=>Z.hide(s),panel:M(On,{exploration:Z})})))}function Yl(){let[e,t]=ra([]),[n,r]=ra(),s=a=>{jo(a).then(i=>r({type:a,
nodes:i}),Et)};jr(()=>{Ao().then(a=>{t(a),a[0]&&s(a[0][0])},()=>{})},[C.value]);let o=e.reduce((a,[,i])=>a+i,0);return M("div",{class:"empty"},M("h2",null,"Begi\
n with a node"),M("p",{class:"dim"},o>0?"Search for a name, or choose one of these. A click on a node shows its neighbours.":"The database has no nodes with a t\
ype. Search for a name or a uid."),C.value.predicates.length===0&&M("a",{class:"button",href:"#tour"},"Take the tour, with an example"),M("div",{class:"row wrap"},
e.map(([a,i])=>M("button",{class:"framed","aria-pressed":n?.type===a,onClick:()=>s(a)},a," ",M("span",{class:"dim"},i.toLocaleString("en"))))),n&&M("ul",{class:"\
choices","aria-label":n.type},n.nodes.map(a=>M("li",null,M("button",{onClick:()=>sa(a.uid)},a.label)))))}import{h as ge}from"../lib/preact.js";var aa=e=>e.error?ge("span",{class:"bad"},e.error):"no error";async function ia(e,t,n){if(t?.some(r=>r.name===n.name)&&!confirm(`Replace ${n.name}?`))throw new Error(
"Nothing was changed.");await se("PUT",e,n)}function la(){let e=Y(async()=>(await h("/v1/backups")).backups),t=e.value?.map(n=>[n.name,ge("code",null,n.to),n.every,
n.keep??"forever",n.encryption_key??"none",n.error==="the first backup is not complete"?"":K(n.time),aa(n),q.value?"":ge(rt,{name:n.name,effect:"Its backups are\
 not deleted.",remove:()=>e.act(()=>se("DELETE",`backups/${encodeURIComponent(n.name)}`))})]);return ge(ae,{title:"Backups",live:e},ge(pe,{title:"Backup schedul\
es",columns:["Name","Destination","Every","Kept","Key","Backed up until","State","Action"],rows:t,empty:"The cluster makes no scheduled backups."},q.value?ge("p",
{class:"notice dim"},q.value):ge(je,{action:"Add schedule",act:e.act,fields:[["Name","hourly"],["Destination","/backups or s3://\u2026"],["Every","1h"],["Keep?",
"720h"],["Key file?",""]],change:(n,r,s,o,a)=>ia("backups",e.value,{name:n,to:r,every:s,keep:o,encryption_key:a})})))}function ca(){let e=Y(async()=>(await h("/\
v1/feeds")).feeds),t=r=>r.match(/[^\s,]+/g)??[],n=e.value?.map(r=>[r.name+(r.namespace?` (namespace ${r.namespace})`:""),ge("code",null,r.to),r.format??"transac\
tions",[...r.predicates??[],...r.types??[]].join(", ")||"everything",K(r.time),aa(r),q.value?"":ge(rt,{name:r.name,effect:"Its position is lost.",remove:()=>e.act(
()=>se("DELETE",`feeds/${encodeURIComponent(r.name)}?namespace=${r.namespace}`))})]);return ge(ae,{title:"Feeds",live:e},ge(pe,{title:"Feeds",columns:["Name","D\
estination","Format","Content","Sent until","State","Action"],rows:n,empty:"No feed sends the changes to another system."},q.value?ge("p",{class:"notice dim"},q.
value):ge(je,{action:"Add feed",act:e.act,fields:[["Name","search"],["Destination","kafka://broker:9092/topic"],["Format",["transactions","debezium","dgraph"]],
["Predicates?","name, age"],["Types?","Film"]],change:(r,s,o,a,i)=>ia("feeds",e.value,{name:r,to:s,format:o,predicates:t(a),types:t(i)})})))}import{h as y,signal as Zt,useEffect as ka,useMemo as ha,useState as zr}from"../lib/preact.js";var Zl=/"""[^]*?"""|"(?:[^"\\\n]|\\.)*"?|#[^\n]*|\.\.\.|[$@]?[\p{L}_][\p{L}\p{N}_]*|[^\s,]/gu,Rn=e=>e.replace(/[[\]!]/g,"");function da(e,{types:t,roots:n}){let r=[],
s=n.query,o,a="";for(let[i]of e.matchAll(Zl)){let l=r.at(-1),c=l?.last&&t.get(Rn(l.last.type));i.startsWith("#")||(i==="{"?(l?.inputs?r.push({inputs:c?.fields??
[]}):r.push({type:o?t.get(o):l?c:t.get(s??"")}),o=void 0):i==="("?r.push({inputs:l?.last&&"args"in l.last?l.last.args:[]}):i==="}"||i===")"?r.pop():a==="on"?o=i:
!l&&i in n?s=n[i]:l&&(l.last=(l.type?.fields??l.inputs)?.find(d=>d.name===i)??l.last),a=i)}return{frames:r,previous:a}}function ua(e,t,n){let r=e.slice(0,t),s=/[$@]?[\p{L}\p{N}_]*$/u.
exec(r)[0],o=t-s.length,{frames:a,previous:i}=da(r.slice(0,o),n);if(/#[^\n]*$/.test(r)||/^"[^"]*$/.test(i))return;let l=s.toLowerCase(),c=Xl(a.at(-1),i,s,e,n).filter(
d=>d.label.toLowerCase().includes(l));return c.sort((d,u)=>Number(u.label.toLowerCase().startsWith(l))-Number(d.label.toLowerCase().startsWith(l))),{from:o,suggestions:c.
slice(0,50)}}function Xl(e,t,n,r,s){let o=i=>({label:i});if(n.startsWith("$"))return[...new Set(r.match(/\$\w+/g))].filter(i=>i!==n).map(o);if(n.startsWith("@"))
return["@include","@skip","@cascade"].map(o);if(t==="on")return[...s.types.values()].filter(i=>/OBJECT|INTERFACE/.test(i.kind)&&!i.kind.startsWith("INPUT")).map(
i=>o(i.name));if(!e)return[...Object.keys(s.roots).filter(i=>s.roots[i]),"fragment"].map(o);if(e.inputs&&t===":"){let i=Rn(e.last?.type??"");return(i==="Boolean"?
["true","false"]:s.types.get(i)?.values??[]).map(o)}let a=i=>({label:i.name,detail:i.type,info:i.description});return e.inputs?e.inputs.map(i=>({...a(i),apply:`${i.
name}: `})):[...(e.type?.fields??[]).map(a),{label:"__typename",detail:"String!"}]}function pa(e,t,n){let r=t-/[\p{L}\p{N}_]*$/u.exec(e.slice(0,t))[0].length,s=/^[\p{L}\p{N}_]*/u.
exec(e.slice(r))[0],o=da(e.slice(0,r),n).frames.at(-1),a=(o?.type?.fields??o?.inputs)?.find(i=>i.name===s);if(a)return{from:r,to:r+s.length,text:[`${a.name}: ${a.
type}`,a.description].filter(Boolean).join(`
`)}}import{effect as ec,h as ma,useEffect as _r,useLayoutEffect as fa,useRef as Ir}from"../lib/preact.js";function Ln(e){let t=Ir(null),n=Ir(void 0),r=Ir(e);r.current=e;let{text:s,marks:o,counts:a}=e;return _r(()=>{let i=!0,l=()=>{};return import("./editor.js").
then(({createEditor:c})=>{if(!i||!t.current)return;let d=t.current.querySelector("textarea"),u=document.activeElement===d;n.current=c(t.current,{...r.current,text:s.
value,onChange:m=>r.current.onChange(m),onRun:()=>r.current.onRun(),suggest:(m,p)=>r.current.suggest(m,p),explain:(m,p)=>r.current.explain(m,p)}),n.current.setMarks(
r.current.marks),u&&n.current.select(d.selectionStart,d.selectionEnd),l=ec(()=>n.current.setText(s.value)),r.current.onReady?.(n.current)}),()=>{i=!1,l()}},[]),
fa(()=>{let i=l=>{l.key!=="Enter"||!(l.ctrlKey||l.metaKey)||l.defaultPrevented||document.querySelector("dialog[open]")||(l.preventDefault(),r.current.onRun())};
return addEventListener("keydown",i),()=>removeEventListener("keydown",i)},[]),fa(()=>{le.value==="editor"&&(le.value=void 0,(n.current??t.current.querySelector(
"textarea")).focus())},[le.value]),_r(()=>n.current?.setMarks(o),[o]),_r(()=>n.current?.setCounts(a),[a]),ma("div",{class:"editor",ref:t},ma("textarea",{"aria-l\
abel":e.label,value:s.value,onInput:i=>e.onChange(i.currentTarget.value)}))}import{h as Le,useMemo as ba,useState as tc}from"../lib/preact.js";function Mn(e){return Array.isArray(e)?e.map(Mn):typeof e!="object"||e===null?e:Object.fromEntries(Object.entries(e).flatMap(([t,n])=>t==="uid"?[]:[[t,Mn(n)]]))}
function ga(e,t){let n=[],r=(s,o,a,i,l)=>{let c={path:a,depth:i,key:o,foldable:!1,folded:!1};if(typeof s!="object"||s===null||s instanceof Number){n.push({...c,
text:JSON.stringify(s)+l,kind:typeof s=="string"?"string":"number"});return}let d=Array.isArray(s),u=d?s.map(S=>["",S]):Object.entries(s),[m,p]=d?"[]":"{}",x=t.
has(a);if(u.length===0||x){n.push({...c,text:`${m}${x?` ${u.length} `:""}${p}${l}`,kind:"mark",foldable:x,folded:x});return}n.push({...c,text:m,kind:"mark",foldable:!0}),
u.forEach(([S,A],f)=>r(A,S,`${a}/${d?f:S}`,i+1,f<u.length-1?",":"")),n.push({...c,path:`${a}/`,key:"",text:p+l,kind:"mark"})};return r(e,"","",0,""),n}function Yt({data:e,withUids:t}){let[n,r]=tc(new Set),s=ba(()=>t?e:Mn(e),[e,t]),o=ba(()=>ga(s,n),[s,n]),a=i=>{let l=new Set(n);l.delete(i)||l.add(i),r(l)};return Le(
"div",{class:"view"},Le("div",{class:"tools"},Le("span",{class:"dim"},o.length.toLocaleString("en")," lines"),Le("span",{class:"fill"}),Le("button",{onClick:()=>navigator.
clipboard.writeText(JSON.stringify(s,null,2))},"Copy")),Le(Tt,{label:"JSON",role:"group",count:o.length,height:20,render:i=>{let l=o[i];return Le("div",{class:"\
json",key:i,style:{paddingLeft:`${24+l.depth*16}px`}},l.foldable&&Le("button",{"aria-expanded":!l.folded,"aria-label":`${l.folded?"Unfold":"Fold"} ${l.key||"val\
ue"}`,onClick:()=>a(l.path)},l.folded?"\u25B8":"\u25BE"),l.key&&Le("span",{class:"key"},'"',l.key,'": '),Le("span",{class:l.kind},l.text))}}))}import{signal as nc}from"../lib/preact.js";var Pe=nc(void 0),rc=`{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    name kind description enumValues { name } possibleTypes { name }
    fields { name description type { ...T } args { name description type { ...T } } }
    inputFields { name description type { ...T } }
  }
} }
fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }`;async function qr(){if(await Gr()===""){Pe.value=null;return}
let{data:e}=await Fr(rc),{__schema:t}=e;Pe.value={types:new Map(t.types.map(n=>[n.name,sc(n)])),roots:{query:t.queryType.name,mutation:t.mutationType?.name,subscription:t.
subscriptionType?.name}}}function sc(e){let t=n=>({name:n.name,description:n.description,type:Dr(n.type)});return{name:e.name,kind:e.kind,description:e.description,
fields:[...e.fields??[],...e.inputFields??[]].map(n=>({...t(n),args:(n.args??[]).map(t)})),values:(e.enumValues??[]).map(n=>n.name),possible:(e.possibleTypes??[]).
map(n=>n.name)}}function Dr(e){return e.kind==="NON_NULL"?`${Dr(e.ofType)}!`:e.kind==="LIST"?`[${Dr(e.ofType)}]`:e.name}async function Fr(e,t={}){let n=performance.
now(),r=JSON.stringify({query:e,variables:t}),s=await h("/graphql",{body:r,type:"application/json",keepData:!0});return{data:s.data,errors:s.errors??[],milliseconds:performance.
now()-n}}async function Gr(){let e=JSON.stringify({query:"{ getGQLSchema { schema } }"}),{data:t}=await h("/admin",{body:e,type:"application/json"});return t.getGQLSchema?.
schema??""}var va=async()=>(await h("/admin/schema/proposal")).data.schema;async function ya(e){if(e.trim()==="")throw new U("The schema is empty.");await h("/a\
dmin/schema",{body:e}),await qr()}var $a="dragg.graphql",Sa=JSON.parse(localStorage.getItem($a)??"{}"),ut=Zt(Sa.text??""),An=Zt(Sa.variables??""),oc=["Result","Types","Schema"],jn=Zt("Result"),Wr=Zt(
"Query"),pt=Zt({}),wa=()=>localStorage.setItem($a,JSON.stringify({text:ut.value,variables:An.value}));async function xa(){jn.value="Result";try{pt.value={answer:await Fr(
ut.value,JSON.parse(An.value.trim()||"{}"))}}catch(e){pt.value={error:e,text:ut.value}}}function ac(){let{error:e,text:t=""}=pt.value;if(!(e instanceof U)||e.line===
0||t!==ut.value)return[];let n=t.split(`
`).slice(0,e.line-1).join(`
`).length+Math.min(e.line-1,1)+e.column-1,r=/^[\p{L}\p{N}_]+/u.exec(t.slice(n))?.[0]??" ";return[{from:n,to:n+r.length,severity:"error",message:e.message}]}function Ta(){
let[e,t]=zr("");ka(()=>{qr().catch(a=>t(a.message))},[]);let n=Pe.value===null?"Schema":jn.value,r=ha(()=>new Map,[]),s=ha(ac,[pt.value,ut.value]),o=a=>(i,l)=>Pe.
value?a(i,l,Pe.value):void 0;return y("main",{class:"query"},y("h1",{class:"hidden"},"GraphQL"),y("section",{class:"panel","aria-label":"Operation"},y(Ln,{text:ut,
label:"GraphQL",marks:s,counts:r,onChange:a=>(ut.value=a,wa()),onRun:()=>{xa()},suggest:o(ua),explain:o(pa)}),y("div",{class:"parameters"},y("textarea",{class:"\
mono","aria-label":"Variables",placeholder:'Variables, such as {"name": "Aurora"}',rows:3,value:An.value,spellcheck:!1,onInput:a=>(An.value=a.currentTarget.value,
wa())})),y("div",{class:"bar"},y("button",{class:"run",disabled:!Pe.value,onClick:()=>{xa()}},"Run ",y("kbd",null,"Ctrl \u21B5")))),y("section",{class:"panel","\
aria-label":"Result"},y("div",{class:"head wrap"},y("div",{class:"views",role:"tablist","aria-label":"View"},oc.map(a=>y("button",{role:"tab","aria-selected":n===
a,disabled:!Pe.value&&a!=="Schema",onClick:()=>jn.value=a},a))),y("span",{class:"fill"}),n==="Result"&&pt.value.answer&&y("p",{class:"summary",role:"status"},"i\
n ",y("b",null,pt.value.answer.milliseconds.toFixed(1)," ms"))),e&&y("p",{class:"notice error",role:"alert"},e),y("div",{class:"result"},n==="Result"&&y(ic,null),
n==="Types"&&Pe.value&&y(lc,{api:Pe.value}),n==="Schema"&&y(cc,null))))}function ic(){let{answer:e,error:t}=pt.value,n=t?[t.message]:(e?.errors??[]).map(r=>r.message);
return!e&&!t?y("div",{class:"empty"},y("h2",null,"Ask the GraphQL API"),y("p",{class:"dim"},"Write an operation. Ctrl Space suggests what can follow, and Types \
describes everything.")):y("div",{class:"view"},n.map(r=>y("p",{class:"notice error",role:"alert"},r)),e&&y(Yt,{data:e.data,withUids:!0}))}function lc({api:e}){
let t=e.types.get(Wr.value)??e.types.get(e.roots.query),n=[...e.types.keys()].filter(s=>!s.startsWith("__")).sort(),r=s=>y("button",{class:"mono",onClick:()=>Wr.
value=Rn(s)},s);return y("div",{class:"view"},y("div",{class:"tools"},y("label",{class:"row"},"Type",y("select",{value:t.name,onChange:s=>Wr.value=s.currentTarget.
value},n.map(s=>y("option",null,s)))),y("span",{class:"dim"},t.description)),y("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Type ${t.name}`},y("t\
able",{class:"list"},y("tbody",null,t.fields.map(s=>y("tr",null,y("td",null,y("code",null,s.name),s.args.map(o=>y("div",{class:"small"},o.name,": ",r(o.type)))),
y("td",null,r(s.type)),y("td",{class:"dim"},s.description))),[...t.values,...t.fields.length===0?t.possible:[]].map(s=>y("tr",null,y("td",null,e.types.has(s)?r(
s):y("code",null,s))))))))}function cc(){let[e,t]=zr(""),[n,r]=zr({message:""});ka(()=>{Gr().then(a=>t(i=>i||a),a=>r({message:a.message,failed:!0}))},[]);let s=()=>{
va().then(a=>(t(a),r({message:"This is a proposal. Nothing changes until you apply it."})),a=>r({message:a.message,failed:!0}))},o=()=>{jn.value="Schema",ya(e).
then(()=>r({message:"The API has this schema now."}),a=>r({message:a.message,failed:!0}))};return y("div",{class:"view form"},y("p",{class:"dim"},Pe.value===null&&
"The database has no GraphQL schema yet. ","The API is generated from these types. Existing data stays as it is."),y("textarea",{class:"mono fill","aria-label":"\
GraphQL schema",placeholder:"Write the types here, or get a proposal for the existing data.",value:e,spellcheck:!1,onInput:a=>t(a.currentTarget.value)}),y("div",
{class:"row"},y("button",{class:"run",disabled:e.trim()==="",onClick:o},"Apply"),e.trim()===""&&y("button",{class:"framed",onClick:s},"Propose from the data"),y(
"p",{class:n.failed?"bad":"dim",role:"status"},n.message)))}import{h as ce,useState as pc}from"../lib/preact.js";import{useEffect as dc,useRef as uc}from"../lib/preact.js";function _n(){let e=uc(null);return dc(()=>e.current?.focus(),[]),e}function Na(){let e=_n(),[t,n]=pc("");return ce("main",null,ce("form",{class:"panel login",onSubmit:s=>{s.preventDefault();let o=new FormData(s.currentTarget),a=i=>String(
o.get(i)??"");xs(a("user"),a("password"),Number(a("namespace"))).catch(i=>n(i.message))}},ce("h1",null,"Log in"),ce("label",null,"User ",ce("input",{name:"user",
autocomplete:"username",required:!0,ref:e})),ce("label",null,"Password ",ce("input",{name:"password",type:"password",autocomplete:"current-password",required:!0})),
ce("details",null,ce("summary",null,"Namespace"),ce("label",null,"Number ",ce("input",{name:"namespace",inputMode:"numeric",value:"0"}))),t&&ce("p",{class:"bad",
role:"alert"},t),ce("button",{class:"run"},"Log in"),ce("p",{class:"small dim"},"Your queries stay in this browser. The login ends with this tab.")))}import{h as _,useState as mc}from"../lib/preact.js";function Ca(){let[e,t]=[oe.value.parameters.get("kind")??"alpha",oe.value.parameters.get("id")??""];return _(fc,{key:e+t,kind:e,id:t})}function fc({kind:e,id:t}){
let n=Y(gr),r=Y(()=>wn(e,t),5),s=c=>c?.find(d=>d.kind===e&&d.id===Number(t)),o=s(n.value?.removed),a=s(n.value&&yn(n.value.nodes))??o,i=xn(r.value,{kind:e,id:Number(
t)}),l=`${e==="zero"?"Zero":"Alpha"} ${t}`;return _(ae,{title:l,live:n},_("section",{class:"panel","aria-label":"Node"},_("div",{class:"head wrap"},_("h2",null,
l),_("span",{class:"dim"},a?[a.address,a.group>0&&`group ${a.group}`,vn(a),o&&"removed"].filter(Boolean).join(", "):n.value&&"is no node of this cluster"),a?.unresponsive&&
_("b",{class:"bad"},"does not respond")),i?_("dl",{class:"facts"},gc(i,r.value.time).map(([c,d])=>_("div",null,_("dt",{class:"dim"},c),_("dd",null,d)))):r.value&&
_("p",{class:"notice dim"},"No report since the Zeros were started. Older versions send none.")),a&&!ke(a.group)&&!ke(0)&&(a.unresponsive||o||n.value.nodes.some(
c=>c.group===a.group&&c!==a))&&_(bc,{node:a,all:n.value,isRemoved:a===o,act:n.act}),_(bn,{live:r,isZero:e==="zero",note:"Up to the last hour of this node."}))}var gc=(e,t)=>[
["Last report",K(e.reported_at,t)],["Started",K(e.started_at,t)],["Version",e.version],["Memory",V(e.memory_bytes)+(e.memory_limit_bytes?` of ${V(e.memory_limit_bytes)}`:
"")],["Processors",`${e.processors_used.toFixed(2)} of ${e.processors} in use`],["Disk",e.disk_bytes?`${V(e.disk_free_bytes)} free of ${V(e.disk_bytes)}`:"unkno\
wn"],["Lag",`${e.kind==="alpha"?`${(e.lag_ms/1e3).toFixed(1)} s, `:""}${e.unapplied_entries} log entries to apply`]];function bc({node:e,all:t,isRemoved:n,act:r}){
let[s,o]=mc(),a=u=>u.filter(m=>m.kind==="zero"),i=1+Math.max(...a([...t.nodes,...t.removed]).map(u=>u.id)),l=a(t.nodes).filter(u=>u.id!==e.id).map(u=>u.address),
c={command:`dragg zero --idx ${i} --peer ${l.join()} --my HOST:5080 --data DIR`,note:"Replace HOST with the name of the new machine, and DIR with an empty direc\
tory. Add the other flags of your Zeros, such as --bind and --certs."},d=async()=>o(e.kind==="zero"?c:await hn({group:e.group,learner:e.learner&&!e.joining}));return _(
"section",{class:"panel","aria-label":"Replacement"},_("div",{class:"head"},_("h2",null,"Replace this node")),_("div",{class:"notice"},s?_("p",{role:"status"},"\
The node is removed. Start its successor:",`
`,_("code",{class:"command"},s.command),`
`,s.note):n?_("button",{class:"framed",onClick:()=>r(d)},"Show the command for its successor"):_("p",null,"If its directory is intact, just start it again, also\
 on another machine. Otherwise remove it, and you get the command for a new node. ",q.value),!s&&!n&&!q.value&&_(rt,{name:`${e.kind} ${e.id}`,effect:"It can nev\
er join again with its directory.",remove:()=>r(()=>oo(e).then(d))})))}import{h as Rt,useState as vc}from"../lib/preact.js";var Ur={"Most time":e=>e.total_ms,"Most frequent":e=>e.count,Slowest:e=>e.total_ms/e.count,"Most read":e=>e.edges};function Oa(){let e=Y(()=>h("/v1/queries/shap\
es"),5),[t,n]=vc("Most time"),s=e.value?.shapes.toSorted((a,i)=>Ur[t](i)-Ur[t](a)).slice(0,50)?.map(a=>[Rt("code",{class:"shape"},a.shape),(a.estimated?"\u2248":
"")+a.count.toLocaleString("en"),...[a.failures,a.total_ms,a.total_ms/a.count,a.max_ms,a.edges].map(i=>i.toLocaleString("en",{maximumFractionDigits:i<100?2:0})),
K(a.last_at)]),o=Rt("div",{class:"views wrap",role:"tablist","aria-label":"Order"},Object.keys(Ur).map(a=>Rt("button",{role:"tab","aria-selected":t===a,onClick:()=>n(
a)},a)));return Rt(ae,{title:"Queries",live:e},Rt(pe,{title:"Queries by shape",columns:["Shape","Count","Failed","Total ms","Mean ms","Longest ms","Edges read",
"Last"],rows:s,empty:"No queries yet.",tools:o},Rt("p",{class:"notice small dim"},"The first 50 of the Alpha that serves this page, since its start. \u2248 marks est\
imates from a sample.")))}import{h as Wn}from"../lib/preact.js";import{computed as qc,h as Q,useEffect as Fc,useMemo as Kr,useState as Gc}from"../lib/preact.js";var In=(e,t=0)=>e.flatMap(n=>[{step:n,depth:t},...In(n.steps??[],t+1)]);function Pa(e,t){let n=new Map,r=(o,a)=>{let i=a?.flatMap(m=>m[o.name]??[]),l=i&&(i.length>
0||o.filter)?i.length:o.cost?.rows,{line:c=0,column:d=0}=o,u=n.get(c);if(l===void 0||c===0)return s(o,i);!u||d<u.column?n.set(c,{column:d,count:l}):u?.column===
d&&(u.count+=l),s(o,i)},s=(o,a)=>{let i=a?.filter(l=>typeof l=="object"&&l!==null);for(let l of o.steps??[])r(l,i?.length?i:void 0)};for(let o of e)r(o,[t]);return new Map(
[...n].map(([o,{count:a}])=>[o,a]))}var Ea=e=>In(e).find(({step:t})=>t.cost?.rows===0)?.step;var yc=50,Ra={OPTIONAL:"OPTIONAL MATCH",ORDER:"ORDER BY",STARTS:"STARTS WITH",ENDS:"ENDS WITH"};function Ma(e,t,n,r){let s=ht(e.slice(0,t)),o=s.at(-1)?.to===t?s.
at(-1):void 0;if(o&&/string|comment|number/.test(o.kind)||o?.kind==="name"&&o.text.split("`").length%2===1)return;let a=o&&o.kind!=="symbol"?o.from:t,i=e.slice(
a,t),l=s.filter(f=>f.to<=a&&f.kind!=="comment"),c=/[\p{L}\p{N}_.]*$/u.exec(e.slice(0,t))[0],d=/\bCALL\s+$/i.test(e.slice(0,t-c.length)),u=r.filter(f=>f.isProcedure===
d).map(f=>({label:f.name,apply:`${f.name}(`,detail:d?"procedure":"function",info:f.description})),m=c.slice(0,c.lastIndexOf(".")+1);if(d||m.length>2&&u.some(f=>f.
label.startsWith(m)))return{from:t-c.length,suggestions:Dn(u,c)};if(i.startsWith("$")){let f=cn(e).filter(w=>w!==i);return{from:a,suggestions:Dn(f.map(La),i)}}let p=hc(
l,n);if(p)return{from:a,suggestions:Dn(p,ln(i))};let x=wc(l).map(f=>({label:f,detail:"variable"}));if(x.some(f=>f.label===i)||i===""&&l.at(-1)?.text==="(")return;
let S=l.at(-1)?.text.toUpperCase()==="AS";if(Xe.has(i.toUpperCase())&&!(i.toUpperCase()in Ra)&&!/^co/i.test(i))return;let A=S?[]:[...x,...[...Xe].map(f=>La(Ra[f]??
f)),...l.length>0?u:[]];return{from:a,suggestions:Dn(A,i).filter(f=>f.label.toLowerCase().startsWith(i.toLowerCase()))}}var La=e=>({label:e});function Dn(e,t){let n=t.
toLowerCase(),r=s=>Number(s.label.toLowerCase().startsWith(n))+ +(s.label===t);return e.filter(s=>s.label.toLowerCase().includes(n)).sort((s,o)=>r(o)-r(s)).slice(
0,yc)}function hc(e,t){let n=[];e.forEach((p,x)=>{/^[([{]$/.test(p.text)?n.push(x):/^[)\]}]$/.test(p.text)&&n.pop()});let r=n.at(-1)??-1,[s,o,a]=[e[r-1]?.text??
"",e[r]?.text,e.at(-1)?.text],i=o==="{"&&!Xe.has(s.toUpperCase())&&s!==")",l=(p,x)=>({label:p,apply:et(p),detail:x}),c=a===":"||/^[|&!]$/.test(a??"")&&e.slice(r+
1).some(p=>p.text===":");if(c&&o==="["&&s==="-")return t.predicates.filter(p=>p.type==="uid").map(p=>l(p.predicate,"relationship type"));if(c&&!i&&(a===":"||o!==
"["))return t.types.map(p=>l(p.name,"label"));if(a!=="."&&!(i&&(a==="{"||a===",")))return;let d=e.at(-2)?.text,u=a==="."?e.find((p,x)=>e[x-2]?.text===d&&e[x-1].
text===":")?.text:s,m=new Set(t.types.find(p=>p.name===ln(u??""))?.fields.map(p=>p.name));return t.predicates.filter(p=>p.type!=="uid"&&p.type!=="password").sort(
(p,x)=>Number(m.has(x.predicate))-Number(m.has(p.predicate))).flatMap(p=>(p.lang?[`${p.predicate}@en`,p.predicate]:[p.predicate]).map(x=>l(x,p.list?`[${p.type}]`:
p.type)))}function wc(e){let t=(n,r)=>n.kind==="word"&&(e[r-1]?.text.toUpperCase()==="AS"||/^[([]$/.test(e[r-1]?.text??"")&&/^[):\]{*]$/.test(e[r+1]?.text??""));
return[...new Set(e.filter(t).map(n=>n.text))]}function Aa(e,t,n){let r=t-/[\w.]*$/.exec(e.slice(0,t))[0].length,s=/^[\w.]+(?=\s*\()/.exec(e.slice(r))?.[0],o=s?
n.find(a=>a.name.toLowerCase()===s.toLowerCase()):void 0;return o&&{from:r,to:r+o.name.length,text:o.description}}function ja(e,t){let n=new Map(t.predicates.map(s=>[s.predicate,s])),{tokens:r}=$e(e);return r.flatMap((s,o)=>{let a=It(s.text);if(s.role!=="predicate"||a===""||
a.startsWith("dgraph."))return[];let i={from:s.from,to:s.to,severity:"warning"},l=n.get(a);if(!l){let u=kc(a,[...n.keys()]);return[{...i,message:`The schema has\
 no predicate ${a}.${u?` Did you mean ${u}?`:""}`}]}let d=s.place==="arguments"&&r[o-1]?.text==="("&&r[o-3]?.text===":"&&r[o-4]?.text==="func"?sn(r[o-2].text.toLowerCase(),
l.tokenizer??[]):void 0;return d?[{...i,message:`${r[o-2].text} at the root needs an index on ${a}: ${d.slice(0,4).join(", ")}.`}]:[]})}function _a(e,t){let{tokens:n}=$e(
e),s=n.filter((o,a)=>o.role==="predicate"&&n[a-2]?.role==="function"&&n[a+1]?.text===",").filter(o=>!o.text.includes("@")).map(o=>It(o.text));return t.predicates.
filter(o=>o.lang&&s.includes(o.predicate)).map(o=>o.predicate)}function kc(e,t){let n=t.map(r=>[$c(e.toLowerCase(),r.toLowerCase()),r]).sort((r,s)=>r[0]-s[0])[0];
return n&&n[0]<=2?n[1]:void 0}function $c(e,t){if(Math.abs(e.length-t.length)>2)return 3;let n=Array.from({length:t.length+1},(r,s)=>s);for(let r=1;r<=e.length;r++){
let s=[r];for(let o=1;o<=t.length;o++)s.push(Math.min(s[o-1]+1,n[o]+1,n[o-1]+ +(e[r-1]!==t[o-1])));n=s}return n[t.length]}import{h as be,useState as Ia}from"../lib/preact.js";function Da({current:e,open:t}){let[n,r]=Ia(!1),[s,o]=Ia(""),a=xe.value,i=a.filter(l=>(!n||l.saved)&&l.text.toLowerCase().includes(s.toLowerCase()));return a.length===
0?null:be("section",{class:"history","aria-label":"History"},be("div",{class:"row"},be("button",{"aria-pressed":!n,onClick:()=>r(!1)},"History"),be("button",{"a\
ria-pressed":n,onClick:()=>r(!0)},"Saved"),be("span",{class:"fill"}),n&&i.length>0&&be("button",{onClick:()=>Sc(i)},"Export"),be("input",{type:"search","aria-la\
bel":"Search the history",placeholder:"Search",value:s,onInput:l=>o(l.currentTarget.value)})),be("ol",null,i.slice(0,100).map(l=>be("li",{class:l.text===e?"on":
""},be("button",{class:"cut",title:l.text,onClick:()=>t(l)},Ae(l.text)),be("span",{class:l.error?"bad":"dim"},l.error?/line \d+/.exec(l.error)?.[0]??"failed":l.
milliseconds!==void 0&&`${l.milliseconds.toFixed(1)} ms`),l.saved&&be("button",{"aria-label":`Remove ${Ae(l.text)} from the saved queries`,onClick:()=>{fn(l.text,
l.values,!1)}},"\u2605"))),i.length===0&&be("li",{class:"dim"},n?"Save keeps the query of the current tab here.":"Nothing found")))}function Sc(e){let t=e.map(r=>z(
r.text)||r.text.trimStart().startsWith("#")?r.text:`# ${Ae(r.text)}
${r.text}`).join(`

`),n=e.length===1?Ae(e[0].text).replace(/\W+/g,"-"):"queries";e.every(r=>z(r.text))?ot(`${n}.cypher`,e.map(r=>`${r.text}
;
`).join(`
`)):ot(`${n}.dql`,t)}import{computed as Ua,h as v,signal as Rc,useMemo as Ja}from"../lib/preact.js";import{h as R}from"../lib/preact.js";function qa({plan:e,goToLine:t}){let n=In(e),r=Math.max(0,...n.map(({step:a})=>a.cost?.time_ns??0)),s=r>0,o=n.some(({step:a})=>a.estimate!==void 0);return R("di\
v",{class:"plan",tabIndex:0,role:"region","aria-label":"Plan"},R("table",null,R("thead",null,R("tr",null,R("th",null,"Step"),R("th",null,"Operation"),o&&R("th",
{class:"number"},"Estimate"),s&&R("th",null,"Time"),s&&R("th",{class:"number"},"Rows"),s&&R("th",{class:"number"},"Lists read"),s&&R("th",{class:"number"},"Roun\
ds"))),R("tbody",null,n.map(({step:a,depth:i})=>{let{cost:l}=a,c=l?.time_ns===r&&s;return R("tr",{class:c?"slowest":""},R("td",{style:{paddingLeft:`${12+i*16}px`}},
a.line?R("button",{class:"mono",onClick:()=>t(a.line)},a.name):R("code",null,a.name)),R("td",null,a.operation,a.filter&&R("span",{class:"dim"}," filter ",a.filter),
a.after?.length?R("span",{class:"dim"}," after ",a.after.join(", ")):null,a.notes?.map(d=>R("div",{class:"dim"},d))),o&&R("td",{class:"number"},a.estimate?.toLocaleString(
"en")),l&&R("td",{class:"time"},R("i",{style:{width:`${Math.max(2,60*l.time_ns/r)}px`}}),(l.time_ns/1e6).toFixed(2)," ms",c&&R("b",null," slowest")),l&&R("td",{
class:"number"},l.rows.toLocaleString("en")),l&&R("td",{class:"number"},l.lists.toLocaleString("en")),l&&R("td",{class:"number"},l.rounds))}))))}import{h as ee,useEffect as Fa,useMemo as Ga,useState as Tc}from"../lib/preact.js";var He=1e3,qn=5e3,Jr=2e4;function Br({result:e}){let t=Ga(()=>$n(e,we),[e]),[n,r]=Tc(He);return Fa(()=>r(He),[e]),t.nodes.size===0?ee("div",{class:"empty"},ee("\
h2",null,"No graph"),ee("p",{class:"dim"},"The result contains no nodes. The table and JSON show its values.")):t.nodes.size>He&&n===He?ee(Nc,{graph:t,draw:r}):
ee(Cc,{graph:t,limit:Math.min(n,qn)})}function Nc({graph:e,draw:t}){let n=e.nodes.size<=qn&&e.edges.size<=Jr;return ee("div",{class:"empty"},ee("h2",null,e.nodes.
size.toLocaleString("en")," nodes and ",e.edges.size.toLocaleString("en")," edges"),ee("p",{class:"dim"},Sn(e).slice(0,8).map(([r,s])=>`${s.toLocaleString("en")}\
 ${r}`).join(", ")),ee("div",{class:"row"},ee("button",{class:"framed",onClick:()=>t(He+1)},"Draw the ",He.toLocaleString("en")," with the most edges"),ee("butt\
on",{class:"framed",onClick:()=>t(qn)},n?"Draw all":`Draw ${qn.toLocaleString("en")}`)))}function Cc({graph:e,limit:t}){let n=Ga(()=>{let o=e.nodes.size<=t&&e.edges.
size<=Jr;return new Ot(o?e:Po(e,t===He+1?He:t,Jr))},[e,t]);Fa(()=>{n.complete().catch(()=>{})},[n]);let r=n.graph.value,s=e.nodes.size-r.nodes.size;return ee("d\
iv",{class:"view"},s>0&&ee("p",{class:"notice dim"},"A sample: ",s.toLocaleString("en")," nodes with fewer edges are not drawn."),n.notice.value&&ee("p",{class:"\
notice",role:"status"},n.notice.value),ee(Pt,{graph:r,selected:n.selected.value,select:(o,a)=>{a?n.expand(o):n.select(o)},expand:o=>{n.expand(o)},hide:o=>n.hide(
o),panel:ee(On,{exploration:n})}))}import{h as te,useMemo as Fn,useState as Hr}from"../lib/preact.js";function Wa({data:e,withUids:t}){let n=Fn(()=>hr(e),[e]),[r,s]=Hr(),o=(r&&n.find(i=>i.join()===r.join()))??wo(e),a=Fn(()=>ko(e,o,t,we),[e,o.join(),t]);return te(
Qr,{whole:a,path:o},n.length>1&&te("select",{"aria-label":"List",value:o.join(`
`),onChange:i=>s(i.currentTarget.value.split(`
`))},n.map(i=>te("option",{value:i.join(`
`)},i.join(" \u203A ")))))}function Qr({whole:e,path:t,children:n}){let[r,s]=Hr({column:-1,descending:!1}),[o,a]=Hr(""),i=Fn(()=>{let u=o?e.rows.filter(m=>m.some(
p=>J(p).toLowerCase().includes(o.toLowerCase()))):e.rows;return{columns:e.columns,rows:r.column<0?u:So(u,r.column,r.descending)}},[e,r,o]),l=Fn(()=>({gridTemplateColumns:`${e.
columns.map((u,m)=>Oc(e,m)).join(" ")} 1fr`}),[e]),c=u=>s(r.column===u?{column:r.descending?-1:u,descending:!0}:{column:u,descending:!1}),d=te("div",{role:"row",
class:"header",style:l},i.columns.map((u,m)=>{let p=r.column===m?r.descending?"descending":"ascending":void 0;return te("div",{role:"columnheader",class:u.isNumber?
"number":"","aria-sort":p},te("button",{onClick:()=>c(m)},u.name,p&&(r.descending?" \u2193":" \u2191")))}));return te("div",{class:"view"},te("div",{class:"tool\
s"},n,te("input",{type:"search","aria-label":"Filter rows",placeholder:"Filter",value:o,onInput:u=>a(u.currentTarget.value)}),te("span",{class:"dim"},i.rows.length.
toLocaleString("en")," rows"),te("span",{class:"fill"}),te("button",{onClick:()=>navigator.clipboard.writeText(xr(i))},"Copy"),te("button",{onClick:()=>ot(`${t.
join("-")}.csv`,`\uFEFF${xr(i)}`,"text/csv")},"CSV")),te(Tt,{label:t.join(" \u203A "),count:i.rows.length,height:29,header:d,render:u=>te("div",{role:"row",key:u,
"aria-rowindex":u+1,style:l},i.rows[u].map((m,p)=>te("div",{role:"cell",class:i.columns[p].isNumber?"number":"",title:J(m).length>40?J(m):void 0},J(m))))}))}function Oc({
columns:e,rows:t},n){let{name:r,isNumber:s}=e[n],o=t.slice(0,200).reduce((a,i)=>Math.max(a,J(i[n]).length),r.length+2);return`${Math.min(n===e.length-1?720:360,
Math.max(64,24+o*(s?8.6:7.2)))}px`}import{h as Vr,useEffect as Pc,useState as Ec}from"../lib/preact.js";function za({started:e,cancel:t}){let[n,r]=Ec(Date.now());Pc(()=>{let o=setInterval(()=>r(Date.
now()),200);return()=>clearInterval(o)},[]);let s=(n-e)/1e3;return s<.2?null:Vr("div",{class:"notice",role:"status"},Vr("p",{class:"dim"},"Running",s>=2?` for ${Math.
floor(s)} s`:"","\u2026"),t&&s>=2&&Vr("button",{class:"framed",onClick:t},"Cancel"))}var Lc=["Graph","Table","JSON","Plan"],Xt=Rc(void 0),Ba=Ua(()=>$n(me.value.result,we)),mt=Ua(()=>{let{result:e,plan:t}=me.value;return e?Xt.value??(Ba.value[e.rows?
"nodes":"edges"].size>0?"Graph":"Table"):t?"Plan":Xt.value??"Graph"});function Ha(){let e=me.value,{result:t,error:n,started:r,pending:s,message:o,plan:a}=e,i=mt.
value==="Plan"?a!==void 0:t!==void 0;return v("section",{class:"panel","aria-label":"Result"},v("div",{class:"head wrap"},v("div",{class:"views",role:"tablist",
"aria-label":"View"},Lc.map(l=>v("button",{role:"tab","aria-selected":mt.value===l,onClick:()=>Xt.value=l},l))),v("span",{class:"fill"}),t&&v(Mc,{result:t})),r&&
v(za,{started:r,cancel:ta}),n&&v(Ac,{error:n,text:e.text}),!n&&(s??t)?.warnings.map(l=>v("p",{class:"notice",role:"status",key:l},"Warning: ",l,".")),s&&v(jc,{change:s}),
o&&v("p",{class:"notice",role:"status"},o),v("div",{class:`result ${n?"stale":""}`},i?v(_c,{run:e}):!r&&!n&&!s&&!o&&v(Dc,null)))}function Mc({result:e}){let t=Ba.
value;return v("p",{class:"summary",role:"status"},t.nodes.size>0&&v("span",null,v("b",null,t.nodes.size.toLocaleString("en"))," nodes, ",v("b",null,t.edges.size.
toLocaleString("en"))," edges"," "),"in ",v("b",null,e.milliseconds.toFixed(1)," ms"))}function Ac({error:e,text:t}){let n=e instanceof U?e.line:0,r=e instanceof
U&&e.class==="exhausted",s=()=>{navigator.clipboard.writeText(`${e.message}

${t}

${navigator.userAgent}`)};return v("div",{class:"notice error",role:"alert"},v("p",null,e.message,r&&!z(t)&&`
Request less: add (first: 100) to the edge with the most results.`),n>0&&v("button",{onClick:()=>Gn(n)},"Go to line ",n),v("button",{onClick:s},"Copy report"))}
function jc({change:e}){let t=Object.keys(e.uids).length;return v("div",{class:"notice",role:"status"},e.changes?v("p",null,"Nothing is saved yet (",e.changes,"\
)."):v("p",null,"This changes ",v("b",null,e.edges.toLocaleString("en"))," ",e.edges===1?"value or edge":"values and edges",e.predicates.length>0&&` of ${e.predicates.
join(", ")}`,t>0&&`, and adds ${t} ${t===1?"node":"nodes"}`,". Nothing is saved yet."),v("button",{class:"run",onClick:()=>{Ar(!0)}},"Change data"),v("button",{
onClick:()=>{Ar(!1)}},"Discard"))}function _c({run:e}){let t=Ja(()=>$e(e.text).tokens.some(o=>o.text==="uid"&&o.place==="body"&&o.role==="keyword"),[e.text]);if(mt.
value==="Plan")return v(qa,{plan:e.plan,goToLine:Gn});let{data:n,plan:r,rows:s}=e.result;return s?.columns.length===0?null:s?v(Ic,{result:e.result,rows:s}):mt.value===
"JSON"?v(Yt,{data:n,withUids:t}):Object.values(n).every(o=>o.length===0)?v(Qa,{result:e.result,text:e.text}):mt.value==="Graph"?v(Br,{result:e.result,key:r}):v(
Wa,{data:n,withUids:t})}function Ic({result:e,rows:t}){let n=Ja(()=>No(t),[t]);return mt.value==="JSON"?v(Yt,{data:t,withUids:!0}):t.rows.length===0?v(Qa,{result:e,
text:""}):mt.value==="Graph"?v(Br,{result:e,key:e.plan}):v(Qr,{whole:n,path:["rows"],key:t.columns.join()})}function Qa({result:e,text:t}){let n=Ea(e.plan),{unknownPredicates:r}=e;
return v("div",{class:"empty"},v("h2",null,"Nothing found"),r.length>0&&v("p",null,"No predicate has the name ",r.join(", "),"."),_a(t,C.value).map(s=>v("p",null,
v("code",null,s)," searches only values without a language. Write ",v("code",null,s,"@en")," for English, or ",v("code",null,s,"@.")," ","for any language.")),n&&
v("p",{class:"dim"},v("code",null,n.name)," is the first step without a result: ",n.operation,n.filter&&`, filter ${n.filter}`,"."),n?.line&&v("button",{class:"\
framed",onClick:()=>Gn(n.line)},"Go to line ",n.line))}function Dc(){let e=As(C.value);if(!De.value)return null;let t=n=>{fe(n),_e()};return v("div",{class:"emp\
ty"},v("h2",null,e.length>0?"Ask the database":"The database is empty"),v("p",{class:"dim"},e.length>0?"Write a query in DQL or Cypher, or begin with one of the\
se.":"Import a file in Data, write a mutation, or take the tour with an example."),e.map(({title:n,text:r})=>v("button",{class:"framed",onClick:()=>t(r)},n)),(e.
length===0||B.value.has("director.film"))&&v("a",{class:"button",href:"#tour"},"Take the tour, five minutes"))}var Wc=qc(()=>X.value.text),Va;function Gn(e){let t=X.value.text.split(`
`),n=t.slice(0,e-1).reduce((s,o)=>s+o.length+1,0),r=/^\s*/.exec(t[e-1]??"")[0].length;Va?.select(n+r,n+(t[e-1]?.length??0))}function Ka(){let e=X.value,{error:t,
text:n,result:r}=me.value,s=dn(e.text),o=z(e.text);Fc(()=>{o&&Yo().catch(()=>{})},[o]);let a=n===e.text,i=Kr(()=>{let d=De.value&&!s&&!o?ja(e.text,C.value):[];return t instanceof
U&&a?[...d,...Bc(t,n)]:d},[t,e.text,C.value]),l=Kr(()=>a&&r&&!t?Pa(r.plan,r.data):new Map,[r,a,t]);return Q("section",{class:"panel","aria-label":"Query"},Q(Ln,
{text:Wc,label:"DQL or Cypher",cypher:{isCypher:z,keywords:Xe},marks:i,counts:l,onChange:d=>En({text:d}),onRun:()=>{_e()},suggest:(d,u)=>z(d)?Ma(d,u,C.value,Kt.
value):ps(d,u,C.value),explain:(d,u)=>z(d)?Aa(d,u,Kt.value):gs(d,u,C.value),onReady:d=>Va=d}),Q(zc,null),Q("div",{class:"bar"},Q("button",{class:"run",onClick:()=>{
_e()}},s?"Preview":"Run"," ",Q("kbd",null,"Ctrl \u21B5")),!s&&Q("button",{onClick:()=>{Xt.value="Plan",_e(!0)}},"Explain"),Q("span",{class:"fill"}),Q(Uc,null),Q(
Jc,null)),Q(Da,{current:e.text,open:d=>fe(d.text,d.values)}))}function zc(){let{text:e,values:t}=X.value,n=Kr(()=>un(e),[e]);return Q("div",{class:"parameters"},
n.map(({name:r,type:s,initial:o,required:a})=>Q("label",{key:r},Q("code",null,r),Q("input",{value:t[r]??"",placeholder:o,required:a,spellcheck:!1,inputMode:s===
"int"||s==="float"?"decimal":void 0,onInput:i=>En({values:{...X.value.values,[r]:i.currentTarget.value}}),onKeyDown:i=>i.key==="Enter"&&!i.ctrlKey&&!i.metaKey&&
void _e()}),Q("span",{class:"small dim"},s))))}function Uc(){let{text:e,values:t}=X.value,n=xe.value.some(r=>r.text===e&&r.saved);return Q("button",{disabled:e.
trim()==="","aria-pressed":n,onClick:()=>{fn(e,t,!n)}},n?"Saved \u2605":"Save")}function Jc(){let[e,t]=Gc(""),n=na(X.value);return Q("button",{onClick:()=>{navigator.
clipboard.writeText(n).then(()=>t(n))}},e===n?"Copied":"Copy link")}function Bc(e,t){if(e.line===0)return[];if(z(t))return[{...ys(t,e.line,e.column),severity:"e\
rror",message:e.message}];let r=t.split(`
`).slice(0,e.line-1).reduce((a,i)=>a+i.length+1,0),s=Math.max(0,Math.min(r+Math.max(0,e.column-1),t.length-1)),o=$e(t).tokens.find(a=>a.from<=s&&s<a.to);return[
{from:o?.from??s,to:o?.to??s+1,severity:"error",message:e.message}]}function Ya(){return Wn("main",{class:"query"},Wn("h1",{class:"hidden"},"Query"),Wn(Ka,null),Wn(Ha,null))}import{h as $,signal as td,useEffect as li,useMemo as nd,useState as Un}from"../lib/preact.js";var Za=["string","int","float","bigfloat","bool","datetime","geo","password","float32vector","default","uid"];function Xa(e){let t=["exact","hash","term","fullt\
ext","search","trigram","ngram","sha256"];return{string:t,default:t,datetime:["year","month","day","hour"]}[e]??(["int","float","bigfloat","bool","geo"].includes(
e)?[e]:[])}var zn=e=>/^[\w.-]+$/.test(e)?e:`<${e}>`;function Yr(e){let t=[e.tokenizer?.length?`@index(${e.tokenizer.join(", ")})`:"",e.reverse&&"@reverse",e.count&&
"@count",e.lang&&"@lang",e.unique?"@unique":e.upsert&&"@upsert",e.no_conflict&&"@noconflict",e.owns&&"@owns",e.crdt&&`@crdt(${e.crdt})`].filter(Boolean);return`${zn(
e.predicate)}: ${e.list?`[${e.type}]`:e.type} ${t.map(n=>`${n} `).join("")}.`}function ei(e){let t=(e.unique??[]).map(n=>`@unique(${n.map(zn).join(", ")}) `).join(
"");return`type ${zn(e.name)} ${t}{
${e.fields.map(n=>`  ${zn(n.name)}
`).join("")}}`}import{h as P,useEffect as oi,useRef as Qc,useState as en}from"../lib/preact.js";import{signal as Hc}from"../lib/preact.js";async function ti(e,t){return(await h("/alter?dryRun=true",{type:"application/dql",body:e,signal:t})).data}async function ni(e){await h("/alter?runInBackground=\
true",{type:"application/dql",body:e}),await he(),Xr()}async function ri(e,t){await h("/alter",{type:"application/json",body:JSON.stringify(e==="dropAttr"?{dropAttr:t}:
{dropOp:"TYPE",dropValue:t})}),await he()}var Zr=Hc(new Map);async function Xr(){for(;;){let[e]=await h("/health").catch(()=>[]),t=new Map((e?.indexing??[]).map(
n=>[n,0]));for(let n of e?.builds??[])t.set(n.predicate,n.done);if(Zr.value=t,t.size===0)return;await new Promise(n=>setTimeout(n,500))}}async function si(e){let t=new Map;
for(let n=0;n<e.length;n+=50){let r=e.slice(n,n+50),s=r.map((a,i)=>`p${i}(func: has(${E(a.predicate)}${a.lang?"@.":""})) { count(uid) }`),o=await re(`{ ${s.join(
`
`)} }`,{timeout:"2s"}).catch(()=>{});o&&r.forEach((a,i)=>t.set(a.predicate,Number(o.data[`p${i}`]?.[0]?.count??0)))}return t}function ai({edited:e,close:t}){let[n,r]=en("predicate"in e?e.predicate:void 0),s="text"in e?e.text:Yr(e.predicate),[o,a]=en(s),[i,l]=en(),[c,d]=en(""),u="predi\
cate"in e&&e.isNew,m="title"in e?e.title:u?"New predicate":`Change ${e.predicate.predicate}`,p="predicate"in e&&!u?ze(vr,e.predicate.predicate):ze(vr);oi(()=>{if(l(
void 0),d(""),!p||o===s||n?.predicate==="")return;let w=new AbortController,T=setTimeout(()=>{ti(o,w.signal).then(Ie=>{l(Ie),ie.value={kind:"previewed",subject:o}},
Ie=>!w.signal.aborted&&d(Ie.message))},150);return()=>{clearTimeout(T),w.abort()}},[o]);let x=w=>{let T={...n,...w};w.type&&Object.assign(T,{tokenizer:[],lang:T.
lang&&T.type==="string",reverse:T.reverse&&T.type==="uid",owns:T.owns&&T.type==="uid",list:T.list&&T.type!=="bool"&&T.type!=="password"}),r(T),a(Yr(T))},S=()=>{
ni(o).then(()=>t(e),w=>d(w.message))},A=Qc(null);oi(()=>{A.current?.scrollIntoView({block:"nearest"}),A.current?.contains(document.activeElement)||A.current?.focus()},
[]);let f=i?.predicates.find(w=>w.refusal);return P("section",{class:"panel change",ref:A,tabIndex:-1,"aria-label":m},P("div",{class:"head"},P("h2",null,m),P("s\
pan",{class:"fill"}),!u&&p&&P(Yc,{edited:e,close:()=>t(e),fail:d}),P("button",{"aria-label":"Close",onClick:()=>t(e)},"\xD7")),P("div",{class:"form"},n&&P(Kc,{predicate:n,
isNew:u,change:x}),P("textarea",{class:"mono","aria-label":"Schema text",rows:n?1:8,value:o,spellcheck:!1,onInput:w=>{a(w.currentTarget.value),r(void 0)}}),P("d\
iv",{class:"row wrap",role:"status"},c&&P("p",{class:"bad"},c),f&&P("p",{class:"bad"},f.refusal," ",f.node&&P("a",{href:`#explore?node=${f.node}`},"Show the nod\
e")),!p&&P("p",{class:"dim"},"You may read this definition, but not change it."),i&&!f&&P("p",{class:"dim"},Vc(i))),P("div",{class:"row"},P("button",{class:"run",
disabled:!i||f!==void 0||!p,onClick:S},"Apply"),P("button",{onClick:()=>{navigator.clipboard.writeText(o)}},"Copy text"))))}function Vc({predicates:e,types:t,seconds:n}){
let r=e.reduce((o,a)=>o+a.values,0);if(e.length===0&&t.length===0)return"This changes nothing.";let s=e.flatMap(o=>o.builds??[]);return r===0?"This takes effect\
 immediately.":`Reads ${r.toLocaleString("en")} values${s.length>0?` to build ${s.join(", ")}`:""}, in ${Gt(n)}. Queries and changes continue.`}function Kc({predicate:e,
isNew:t,change:n}){let r=_n(),s=Xa(e.type),o=e.tokenizer??[],a=c=>e.type==="datetime"?[]:o.filter(d=>d!==c),i=c=>n({tokenizer:o.includes(c)?a(c):[...a(c),c]}),l=(c,d)=>P(
"label",{class:"row"},P("input",{type:"checkbox",checked:!!e[c],onChange:()=>n({[c]:!e[c]})}),d);return P("div",{class:"row wrap choices-row"},t&&P("label",{class:"\
row"},"Name ",P("input",{class:"mono",ref:r,value:e.predicate,onInput:c=>n({predicate:c.currentTarget.value})})),P("label",{class:"row"},"Type"," ",P("select",{
value:e.type,onChange:c=>n({type:c.currentTarget.value})},Za.map(c=>P("option",null,c)))),!["bool","password"].includes(e.type)&&l("list","list"),e.type==="stri\
ng"&&!e.list&&l("lang","languages"),e.type==="uid"?[l("reverse","reverse"),l("count","count")]:null,s.length>0&&P("fieldset",{class:"row wrap"},P("legend",null,
"Index"),s.map(c=>P("label",{class:"row"},P("input",{type:"checkbox",checked:o.includes(c),onChange:()=>i(c)}),c))),o.length>0&&l("unique","unique"))}function Yc({
edited:e,close:t,fail:n}){let[r,s]=en(),o="predicate"in e?e.predicate.predicate:/^type <?([^>\s{]+)/.exec(e.text)?.[1]??"",a="text"in e;if(o===""||"title"in e&&
e.title==="New type")return null;if(r===void 0)return P("button",{class:"danger",onClick:()=>s("")},"Drop\u2026");let i=()=>{ri(a?"dropType":"dropAttr",o).then(
t,l=>n(l.message))};return P("span",{class:"row"},P("input",{"aria-label":`Type ${o} to delete it${a?"":" with all its data"}`,placeholder:`Type ${o}`,value:r,onInput:l=>s(
l.currentTarget.value)}),P("button",{class:"danger",disabled:r!==o,onClick:i},"Drop ",a?"the type":"it with all data"))}import{h as Qe,useEffect as Zc,useState as es}from"../lib/preact.js";var Xc="no type";async function ed(e){let t=e.flatMap(a=>a.fields.filter(i=>B.value.get(i.name)?.type==="uid").map(i=>[a.name,i.name])),n=t.map(([a,i],l)=>{let[
c,d]=[E(i),B.value.get(i).list?"(first: 5)":""];return`e${l}(func: type(${E(a)}), first: 50) @filter(has(${c})) { to: ${c} ${d} { uid dgraph.type } }`}),r=n.length>
0?(await re(`{ ${n.join(`
`)} }`,{timeout:"10s"})).data:{},s=new Map;for(let[a,[i,l]]of t.entries()){let c=(r[`e${a}`]??[]).flatMap(d=>Je(d.to));for(let d of new Set(c.flatMap(u=>u["dgra\
ph.type"]??[Xc]))){let u=s.get(`${i} ${d}`);s.set(`${i} ${d}`,{from:i,to:d,name:u?`${u.name}, ${l}`:l})}}let o=[...e.map(a=>a.name),...[...s.values()].map(a=>a.
to)];return{nodes:new Map(o.map(a=>[a,{uid:a,label:a,type:a,edge:""}])),edges:s}}function ii({edit:e}){let{types:t}=C.value,[n,r]=es(),[s,o]=es(""),[a,i]=es();if(Zc(
()=>{ed(t).then(r,d=>o(d.message))},[t]),!n||t.length===0)return Qe("p",{class:"empty dim"},s||(n?"The schema has no types to draw.":"Loading\u2026"));let l=t.find(
d=>d.name===a),c=l&&Qe("aside",{class:"node","aria-label":"Selected type"},Qe("h2",{class:"cut"},l.name),Qe("dl",null,l.fields.map(({name:d})=>Qe("div",null,Qe(
"dt",null,d),Qe("dd",null,[...n.edges.values()].filter(u=>u.from===l.name&&u.name.split(", ").includes(d)).map(u=>`\u2192 ${u.to}`).join(" ")||B.value.get(d)?.type)))));
return Qe(Pt,{graph:n,selected:a?[a]:[],select:i,expand:()=>l&&e(l),panel:c})}var ve=td(void 0),rd={predicate:{predicate:"",type:"string"},isNew:!0},ci=e=>ve.value={title:`Type ${e.name}`,text:ei(e)},sd=e=>{ve.value===e&&(ve.value=void 0)};
function di(){let[e,t]=Un(""),[n,r]=Un("List"),[s,o]=Un(new Map),[a,i]=Un(new Map),{predicates:l,types:c}=C.value;li(()=>{Xr()},[]),li(()=>{si(l).then(o,()=>{}),
br().then(u=>i(new Map(u.map(m=>[m.predicate,m.bytes??0]))),()=>{})},[l]);let d=nd(()=>l.filter(u=>u.predicate.toLowerCase().includes(e.toLowerCase())),[l,e]);return $(
"main",{class:`schema ${ve.value?"editing":""}`},$("section",{class:"panel","aria-label":"Predicates"},$("div",{class:"head"},$("h1",null,"Schema"),$("div",{class:"\
views",role:"tablist","aria-label":"View"},["List","Graph"].map(u=>$("button",{role:"tab","aria-selected":n===u,onClick:()=>r(u)},u))),$("input",{type:"search",
hidden:n!=="List","aria-label":"Find a predicate",placeholder:"Find a predicate",value:e,onInput:u=>t(u.currentTarget.value)}),$("span",{class:"dim"},l.length,"\
 predicates"),$("span",{class:"fill"}),$("button",{class:"framed",onClick:()=>ve.value=rd},"New predicate")),n==="Graph"&&$(ii,{edit:ci}),$("div",{class:"scroll",
hidden:n!=="List",tabIndex:0,role:"region","aria-label":"List of predicates"},$("table",{class:"list"},$("thead",null,$("tr",null,$("th",null,"Predicate"),$("th",
null,"Type"),$("th",null,"Index"),$("th",null,"Other"),$("th",{class:"number"},"Nodes"),$("th",{class:"number"},"Size"))),$("tbody",null,d.map(u=>$(od,{key:u.predicate,
predicate:u,count:s.get(u.predicate),bytes:a.get(u.predicate)})))),l.length===0&&$("p",{class:"empty dim"},"The database has no predicates yet. The first write \
defines them, or a new one here."))),$("section",{class:"panel types","aria-label":"Types"},$("div",{class:"head"},$("h2",null,"Types"),$("span",{class:"fill"}),
$("button",{onClick:()=>ve.value={title:"New type",text:`type Name {
  
}`}},"New type")),$("ul",{class:"scroll"},c.map(u=>$("li",{key:u.name},$("button",{onClick:()=>ci(u)},u.name),$("ul",null,u.fields.map(m=>$("li",{class:"mono"},
m.name))))),c.length===0&&$("li",{class:"dim"},"A type is a list of predicates. It gives nodes a colour, and expand(_all_) its meaning."))),ve.value&&$(ai,{key:JSON.
stringify(ve.value),edited:ve.value,close:sd}))}function od({predicate:e,count:t,bytes:n}){let r=Zr.value.get(e.predicate),s=ve.value&&"predicate"in ve.value&&ve.
value.predicate===e,o=[e.reverse&&"reverse",e.count&&"count",e.unique?"unique":e.upsert&&"upsert",e.no_conflict&&"noconflict",e.owns&&"owns"].filter(Boolean);return $(
"tr",{class:s?"on":""},$("td",null,$("button",{class:"mono",onClick:()=>ve.value={predicate:e,isNew:!1}},e.predicate)),$("td",null,e.list?`[${e.type}]`:e.type,e.
lang&&"@"),$("td",null,e.tokenizer?.join(" "),r!==void 0&&$("progress",{"aria-label":`Index of ${e.predicate}`,value:r})),$("td",{class:"dim"},o.join(" ")),$("t\
d",{class:"number"},t?.toLocaleString("en")),$("td",{class:"number"},n?V(n):""))}import{h as ye,useState as cd}from"../lib/preact.js";async function ui(){await h("/v1/example",{method:"POST",type:"application/json",body:"{}"}),await he()}import{computed as ad,effect as id,signal as ld}from"../lib/preact.js";var Jn=e=>()=>{fe(e),le.value="editor",D("query")},ts=e=>me.value.result?.data[e]??[],Bn=(e,t)=>ie.value?.kind===e&&ie.value.subject.includes(t),Me=[{title:"Ask",
text:"A query names the fields that you want. The result has the same shape.",action:{label:"Write a query",run:Jn(`# Who directed the most films?
{
  var(func: has(director.film)) { n as count(director.film) }
  prolific(func: uid(n), orderdesc: val(n), first: 3) {
    name@en
    films: val(n)
  }
}
`)},tasks:[{text:"Run it with Ctrl Enter, and open Table.",isDone:()=>ts("prolific").length>0},{text:"Change first: 3 to 5, and run it again.",isDone:()=>ts("pr\
olific").length>=5}]},{title:"See",text:"Edges lead from node to node. Nested braces follow them, and a tilde follows an edge backwards.",action:{label:"Write t\
he next query",run:Jn(`# What became of Kurosawa's films?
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
`)},tasks:[{text:"Run it, and open Graph.",isDone:()=>ts("kurosawa").length>0},{text:"Click on a node, or go to the graph with Tab and press an arrow key. The p\
anel shows everything about the node.",isDone:()=>ie.value?.kind==="selected"}]},{title:"Walk",text:"You need no query to look around. Explore begins with one n\
ode, and each click adds neighbours.",action:{label:"Open Explore",run:()=>D("explore")},tasks:[{text:"Find \u201CJohn Sturges\u201D, and show his films: press E, or clic\
k on director.film.",isDone:()=>Bn("expanded","John Sturges")},{text:"Which actors played for him and for Sergio Leone? Find \u201CSergio Leone\u201D, and ask how he is c\
onnected to John Sturges.",isDone:()=>Bn("connected","Sergio Leone")&&Bn("connected","John Sturges")}]},{title:"Change",text:"A change is written as facts: subj\
ect, predicate, object. This one adds you as a critic with a rating for a film.",action:{label:"Write the change",run:Jn(`# Rate a film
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
`)},tasks:[{text:"Preview it with Ctrl Enter. Nothing is saved until you press Change data.",isDone:()=>/^Saved/.test(me.value.message??"")},{text:"Press Ctrl K\
, and find \u201CYou\u201D in the graph.",isDone:()=>Bn("selected","You")}]},{title:"Look inside",text:"The plan shows what a query costs, and which index it us\
es.",action:{label:"Write a search",run:Jn(`# Films with both words
{
  q(func: allofterms(name@en, "apollo men")) {
    name@en
    directed_by { name@en }
  }
}
`)},tasks:[{text:"Run it, and open Plan. The first step searches \u201Cby index\u201D.",isDone:()=>me.value.text.includes("allofterms")&&me.value.result!==void 0},
{text:"In Schema, choose name, and remove the index term. Do not apply it: without this index, the server would refuse the query.",isDone:()=>ie.value?.kind==="\
previewed"&&ie.value.subject.startsWith("name:")&&!ie.value.subject.includes("term")}]}],pi="dragg.tour",ft=ld(JSON.parse(localStorage.getItem(pi)??"null")??{chapter:-1,
done:[]});ft.subscribe(e=>localStorage.setItem(pi,JSON.stringify(e)));var ns=ad(()=>Me[ft.value.chapter]);function tn(e){ie.value=void 0,ft.value={chapter:e<Me.
length?e:-1,done:[]}}id(()=>{let e=ns.value,{chapter:t,done:n}=ft.value,r=e?.tasks.map((s,o)=>n[o]===!0||(o===0||n[o-1]===!0)&&s.isDone())??[];r.some((s,o)=>s!==
(n[o]??!1))&&(ft.value={chapter:t,done:r})});function mi(){let[e,t]=cd(""),n=B.value.has("director.film"),r=o=>{tn(o);let{action:a}=Me[o];a?a.run():D("query")},s=()=>{t("Loading\u2026"),ui().then(()=>r(0),
o=>t(o.message))};return ye("main",null,ye("section",{class:"panel","aria-label":"Tour"},ye("div",{class:"empty"},ye("h1",null,"From zero to your own query in f\
ive minutes"),n?ye("p",null,"Each step happens on the real pages. You can leave at any time."):ye("p",null,"The tour uses an example with about 1,150 films, the\
ir directors and some actors."," ",C.value.predicates.length>0&&"It adds them to your database, with the predicates that the page Schema then shows."),ye("ol",{
class:"chapters"},Me.map((o,a)=>ye("li",null,ye("button",{disabled:!n,onClick:()=>r(a)},a+1,". ",o.title),ye("span",{class:"dim"},o.text)))),n?ye("button",{class:"\
run",onClick:()=>r(0)},"Start"):ye("button",{class:"run",onClick:s},"Load the example and start"),e&&ye("p",{role:"status"},e))))}import{h as de}from"../lib/preact.js";var Hn=async(e,t={})=>(await h("/admin",{type:"application/json",body:JSON.stringify({query:e,variables:t})})).data,fi=async()=>I.value?Hn("{ users: queryUser {\
 name groups { name } } groups: queryGroup { name rules { predicate permission } } }"):null,rs=(e,t)=>Hn(`mutation ($input: [Add${e}Input!]!) { add${e}(input: $\
input) { __typename } }`,{input:[t]}),Lt=(e,t,n)=>Hn(`mutation ($input: Update${e}Input!) { update${e}(input: $input) { __typename } }`,{input:{filter:{name:{eq:t}},
...n}}),gi=(e,t)=>Hn(`mutation ($name: String!) { delete${e}(filter: { name: { eq: $name } }) { msg } }`,{name:t});var ss=["none","alter","write","write, alter","read","read, alter","read, write","read, write, alter"];function bi(){let e=Y(fi,10),{value:t,act:n}=e,[r,s]=[t?.
users.map(d=>d.name)??[],t?.groups.map(d=>d.name)??[]],o=(d,u,m)=>de("span",{class:"item"},d,We.value&&de("button",{"aria-label":`Remove ${d} from ${u}`,onClick:()=>confirm(
`Remove ${d} from ${u}?`)&&n(m)},"\xD7")),a=(d,u)=>r.includes(d)?Lt("User",d,{set:{password:u}}):Promise.reject(new Error(`There is no user ${d}.`)),i=(d,u)=>We.
value&&u!==(d==="User"?"groot":"guardians")&&de(rt,{name:u,effect:"This cannot be undone.",remove:()=>n(()=>gi(d,u))}),l=t?.users.map(({name:d,groups:u})=>[d,u?.
map(m=>o(m.name,d,()=>Lt("User",d,{remove:{groups:[m]}}))),i("User",d)]),c=t?.groups.map(({name:d,rules:u})=>[d,d==="guardians"?"everything":u?.map(m=>o(`${m.predicate}\
: ${ss[m.permission]}`,d,()=>Lt("Group",d,{remove:{rules:[m.predicate]}}))),i("Group",d)]);return t===null?de(ae,{title:"Users",live:e},de("p",{class:"panel not\
ice"},"The database has no access control, and so no users. The flag --access turns it on.")):de(ae,{title:"Users",live:e},de(pe,{title:"Users",columns:["Name",
"Groups","Action"],rows:l,empty:"None."},We.value?[de(je,{action:"Add user",act:n,fields:[["Name",""],["Password",""]],change:(d,u)=>rs("User",{name:d,password:u})}),
de(je,{action:"Add to group",act:n,fields:[["User",["",...r]],["Group",["",...s]]],change:(d,u)=>Lt("User",d,{set:{groups:[{name:u}]}})}),de(je,{action:"Set pas\
sword",act:n,fields:[["User",""],["Password",""]],change:a})]:de("p",{class:"notice dim"},"Only guardians see and change other users.")),de(pe,{title:"Groups",columns:[
"Name","Permissions","Action"],rows:c,empty:"None."},We.value&&[de(je,{action:"Add group",act:n,fields:[["Name",""]],change:d=>rs("Group",{name:d})}),de(je,{action:"\
Set permission",act:n,fields:[["Group",["",...s]],["Predicate","name, or dgraph.all"],["Permission",["",...ss.slice(1)]]],change:(d,u,m)=>Lt("Group",d,{set:{rules:[
{predicate:u,permission:ss.indexOf(m)}]}})})]))}import{Fragment as wi,h as j}from"../lib/preact.js";import{h as gt}from"../lib/preact.js";var dd={query:"M4 5l4 5-4 5M10 15h6",graphql:"M10 3l6 3.5v7L10 17l-6-3.5v-7zM10 3L4 13.5h12z",explore:"M5 6a2 2 0 1 0 .01 \
0M15 5a2 2 0 1 0 .01 0M11 15a2 2 0 1 0 .01 0M7 8h6M6 10l4 5M14 9l-2 6",schema:"M3 5h14M3 10h14M3 15h9",data:"M4 5c0-2.7 12-2.7 12 0s-12 2.7-12 0v10c0 2.7 12 2.7\
 12 0V5M4 10c0 2.7 12 2.7 12 0",cluster:"M4 4h12v5H4zM4 11h12v5H4zM7 6.5h.1M7 13.5h.1",tour:"M10 3l2 5 5 2-5 2-2 5-2-5-5-2 5-2z"},vi=({name:e})=>gt("svg",{viewBox:"\
0 0 20 20","aria-hidden":"true"},gt("path",{d:dd[e]})),yi=()=>gt("svg",{viewBox:"0 0 24 24","aria-hidden":"true"},gt("path",{d:"M5 4h6.5a8 8 0 0 1 0 16H5z"}),gt(
"circle",{cx:"5",cy:"4",r:"2.4"}),gt("circle",{cx:"5",cy:"20",r:"2.4"}),gt("circle",{cx:"19.5",cy:"12",r:"2.4"}));import{h as bt,signal as ud,useEffect as os,useMemo as pd,useRef as md,useState as as}from"../lib/preact.js";var Mt=ud(!1);function hi({entries:e,find:t}){let n=md(
null),[r,s]=as(""),[o,a]=as([]),[i,l]=as(0),c=pd(e,[]),d=r.trim().toLowerCase(),m=[...c.filter(S=>`${S.label} ${S.detail}`.toLowerCase().includes(d)).slice(0,o.
length>0?8:50),...o];os(()=>n.current?.showModal(),[]),os(()=>{l(0);let S=setTimeout(()=>{(d.length>1?t(r).catch(()=>[]):Promise.resolve([])).then(a)},80);return()=>clearTimeout(
S)},[r]),os(()=>document.getElementById(`found-${i}`)?.scrollIntoView({block:"nearest"}),[i]);let p=S=>{S&&(n.current?.close(),S.open())},x=S=>{let A={ArrowDown:1,
ArrowUp:-1}[S.key];if(A)l((i+A+m.length)%Math.max(m.length,1));else if(S.key==="Enter")p(m[i]);else return;S.preventDefault()};return bt("dialog",{class:"palett\
e",ref:n,"aria-label":"Find",onClose:()=>Mt.value=!1,onClick:S=>S.target===S.currentTarget&&n.current?.close()},bt("input",{role:"combobox","aria-expanded":"tru\
e","aria-controls":"found","aria-activedescendant":`found-${i}`,"aria-label":"Find a node, page or command",placeholder:"Find a node, page or command",value:r,onInput:S=>s(
S.currentTarget.value),onKeyDown:x}),bt("ul",{id:"found",role:"listbox","aria-label":"Found"},m.map((S,A)=>bt("li",{id:`found-${A}`,role:"option","aria-selected":A===
i,onClick:()=>p(S)},bt("b",{class:"cut"},S.label),bt("span",null,S.detail))),m.length===0&&bt("li",{role:"option","aria-selected":"false"},"Nothing found")))}function xi({pages:e,current:t,tabs:n,addTab:r,children:s}){let o=Ee.value?Te.value.length>0?zt(Te.value):"":"no response";return j(wi,null,Ee.value?Te.value.length>
0&&j(Ys,{all:Te.value}):j("div",{class:"strip",role:"alert"},j("b",null,"No response from ",location.host,".")," Your text is kept. Trying again every second."),
j("nav",{class:"pages","aria-label":"Pages"},j("a",{class:"logo",href:"#query","aria-label":"Dragg"},j(yi,null)),e.map(({name:a,title:i})=>j(wi,{key:a},a==="tou\
r"&&j("span",{class:"fill"}),j("a",{href:`#${a}`,"aria-current":t===a?"page":void 0},j(vi,{name:a}),i)))),j("header",{class:"top"},j("ul",{class:"tabs","aria-la\
bel":"Open queries"},n.map(a=>j("li",{class:a.isCurrent?"on":""},j("button",{class:"cut","aria-current":a.isCurrent?"true":void 0,onClick:a.open},a.name),n.length>
1&&j("button",{class:"close","aria-label":`Close ${a.name}`,onClick:a.close},"\xD7")))),j("button",{"aria-label":"New query",onClick:r},"+"),j("span",{class:"fi\
ll"}),j("button",{class:"find",onClick:()=>Mt.value=!0},"Find a node, page or command ",j("kbd",null,"Ctrl K")),I.value&&j("button",{onClick:ks},"Log out ",I.value.
user),j("span",{class:`status ${o&&"lost"}`},j("i",null),j("span",null,location.hostname,", ",o||"connected"))),s)}import{h as Ve,signal as fd,useEffect as gd,useRef as bd}from"../lib/preact.js";var nn=fd(!1),vd=[["Ctrl K","Find a node, page, predicate, saved query or comman\
d"],["Ctrl Enter","Run the query"],["Ctrl Space","Suggest words"],["Ctrl /","Turn lines into comments"],["Arrows","In a graph: follow an edge in that direction"],
["E or Enter","In a graph: show the neighbours of the selected node"],["H","In a graph: hide the selected node"],["+ \u2212 F","In a graph: zoom, and show every\
thing"],["Esc","Close, or select nothing"]];function ki(){let e=bd(null);return gd(()=>e.current?.showModal(),[]),Ve("dialog",{ref:e,"aria-label":"Keys",onClose:()=>nn.
value=!1},Ve("div",{class:"body"},Ve("h2",null,"Keys"),Ve("dl",{class:"keys"},vd.map(([t,n])=>[Ve("dt",null,t),Ve("dd",null,n)])),Ve("form",{method:"dialog",class:"\
row"},Ve("button",{class:"framed"},"Close"))))}import{h as ue,useRef as yd}from"../lib/preact.js";function $i(){let e=yd(null),t=ns.value;if(!t)return null;let{chapter:n,done:r}=ft.value,s=t.tasks.every((i,l)=>r[l]),o=n===Me.length-1,a=()=>{tn(n+1),e.current?.
focus()};return ue("aside",{class:"tour panel","aria-label":"Tour"},ue("div",{class:"head"},ue("span",{class:"dim"},n+1," of ",Me.length),ue("span",{class:"fill"}),
ue("button",{"aria-label":"Leave the tour",onClick:()=>tn(Me.length)},"\xD7")),ue("div",{class:"steps",role:"status"},ue("h2",null,t.title),ue("p",null,t.text),
t.action&&ue("button",{class:"framed",ref:e,onClick:t.action.run},t.action.label),ue("ol",null,t.tasks.map((i,l)=>ue("li",{class:r[l]?"done":""},ue("i",{"aria-l\
abel":r[l]?"Done":"To do",role:"img"},r[l]?"\u2713":l+1),ue("span",null,i.text)))),ue("button",{class:s?"run":"",onClick:a},o?"Finish":s?`Next: ${Me[n+1].title}`:
"Skip this step")))}var rn=[{name:"query",title:"Query",page:Ya},{name:"graphql",title:"GraphQL",page:Ta},{name:"explore",title:"Explore",page:oa},{name:"schema",title:"Schema",page:di},
{name:"data",title:"Data",page:zo},{name:"cluster",title:"Cluster",page:fo},{name:"tour",title:"Tour",page:mi}],Si=[{name:"queries",title:"Queries",page:Oa},{name:"\
backups",title:"Backups",page:la},{name:"feeds",title:"Feeds",page:ca},{name:"adapters",title:"Adapters",page:Gs},{name:"users",title:"Users",page:bi}];function kd(){
let e=[...rn,...Si,{name:"node",title:"Node",page:Ca}].find(n=>n.name===oe.value.page)??rn[0];xd(()=>{document.title=`${e.name==="query"?Mr(X.value):e.title} \xB7 \
Dragg`});let t=H.value.map(n=>({name:Mr(n),isCurrent:e.name==="query"&&n.id===X.value.id,open:()=>{Be.value=n.id,D("query")},close:()=>ea(n.id)}));return vt(xi,
{pages:rn,current:rn.includes(e)?e.name:"cluster",tabs:t,addTab:Ti},nt.value?vt(Na,null):vt(e.page,null),vt($i,null),nn.value&&vt(ki,null),Mt.value&&vt(hi,{entries:$d,
find:Sd}))}function Ti(){fe(""),D("query")}function $d(){let e=[["Run the query","Ctrl \u21B5",()=>{_e()}],["New query","",Ti],["Show all keys","?",()=>nn.value=
!0],["Light theme","",()=>st.value="light"],["Dark theme","",()=>st.value="dark"],["Theme of the system","",()=>st.value="system"]],t=xe.value.filter(r=>r.saved).
map(r=>({label:Ae(r.text),detail:"saved query",open:()=>(fe(r.text,r.values),D("query"))})),n=C.value.predicates.map(r=>({label:r.predicate,detail:on(r),open:()=>(fe(
cr(r.predicate)),D("query"))}));return[...[...rn,...Si].map(({name:r,title:s})=>({label:s,detail:"page",open:()=>D(r)})),...e.map(([r,s,o])=>({label:r,detail:s||
"command",open:o})),...t,...n]}async function Sd(e){return(await mn(e)).map(({uid:n,label:r,type:s})=>({label:r,detail:s||n,open:()=>(le.value="graph",D("explor\
e",{node:n}))}))}addEventListener("keydown",e=>{(e.ctrlKey||e.metaKey)&&e.key.toLowerCase()==="k"&&(e.preventDefault(),Mt.value=!0);let t=e.composedPath()[0];e.
key==="?"&&!t.isContentEditable&&!/^(INPUT|TEXTAREA|SELECT)$/.test(t.tagName)&&(nn.value=!0)});function Ni(){let{page:e,parameters:t}=oe.value,n=t.get("text");e!==
"query"||n===null||(fe(n,JSON.parse(t.get("values")??"{}")),gn("query"))}Ni();addEventListener("hashchange",Ni);wd(vt(kd,null),document.body);_s();hd(()=>{!Ee.value||
nt.value&&!I.value||(he().catch(()=>{}),uo().catch(()=>{}))});Zs();
