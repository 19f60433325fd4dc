import{effect as Xi,h as Be,render as el,useEffect as tl}from"../lib/preact.js";var k=(e,t)=>({form:e,text:t}),xt={eq:k("eq(p, a, b)","Nodes whose p equals one of the values."),has:k("has(p)","Nodes with a value or an edge of p."),uid:k("ui\
d(0x1, v)","Nodes with these uids, or those of a variable."),type:k("type(T)","Nodes of a type."),allofterms:k('allofterms(p, "a b")',"Nodes whose text contains\
 all words."),anyofterms:k('anyofterms(p, "a b")',"Nodes whose text contains one of the words."),alloftext:k('alloftext(p, "a b")',"Nodes whose text contains al\
l words, by their stems."),anyoftext:k('anyoftext(p, "a b")',"Nodes whose text contains one of the words, by their stems."),search:k('search(p, 10, "a b")',"The\
 10 texts that fit the words best. Only at the root."),nearest:k("nearest(p, 10, $v)","The 10 nodes with the most similar vectors. Only at the root."),fuse:k("f\
use(10, a, b)","The 10 nodes with the best places in the variables a and b. Only at the root."),regexp:k("regexp(p, /a.*b/i)","Nodes whose text matches. i ignor\
es upper and lower case."),match:k('match(p, "text", 2)',"Nodes whose text differs by at most that many letters."),ngram:k('ngram(p, "a b")',"Nodes whose text c\
ontains the words next to each other."),ge:k("ge(p, a)","Nodes whose p is at least a."),gt:k("gt(p, a)","Nodes whose p is greater than a."),le:k("le(p, a)","Nod\
es whose p is at most a."),lt:k("lt(p, a)","Nodes whose p is less than a."),between:k("between(p, a, b)","Nodes whose p is from a to b, both included."),uid_in:k(
"uid_in(p, 0x1)","Nodes whose edge p leads to one of the given nodes. Only in filters."),near:k("near(p, [lon, lat], metres)","Nodes whose place is near a point\
."),within:k("within(p, [[\u2026]])","Nodes whose place is in a polygon."),contains:k("contains(p, [lon, lat])","Nodes whose polygon contains a point."),intersects:k(
"intersects(p, [[\u2026]])","Nodes whose polygon overlaps another one.")},dn={first:k("first: 10","Only the first nodes."),offset:k("offset: 10","Skips nodes."),
after:k("after: 0x2a","Only nodes with a greater uid."),orderasc:k("orderasc: p","Sorts by a predicate, the smallest first."),orderdesc:k("orderdesc: p","Sorts \
by a predicate, the largest first.")},un={"@filter":k("@filter(\u2026)","Keeps the nodes that fulfil a condition."),"@cascade":k("@cascade","Omits nodes that la\
ck one of the fields."),"@normalize":k("@normalize","Returns one flat object for each path, with the fields that have another key."),"@recurse":k("@recurse(dept\
h: 3)","Requests the same fields again below every edge."),"@groupby":k("@groupby(p)","Groups nodes by a value."),"@facets":k("@facets","Returns the facets of a\
n edge.")},pn={uid:k("uid","The uid of the node."),count:k("count(p)","The number of values or edges."),expand:k("expand(_all_)","Every field of the node's type\
s."),val:k("val(x)","The value of a variable for the node."),math:k("math(a + b)","A value that is computed from variables.")},Qe=["int","float","bigfloat","exa\
ct","year","month","day","hour","bool"],Io={lt:Qe,le:Qe,ge:Qe,gt:Qe,between:Qe,eq:[...Qe,"hash","term","fulltext","search","ngram","sha256"],anyofterms:["term"],
allofterms:["term"],anyoftext:["fulltext","search"],alloftext:["fulltext","search"],search:["search"],ngram:["ngram"],regexp:["trigram"],match:["trigram"],near:[
"geo"],within:["geo"],contains:["geo"],intersects:["geo"]};function kt(e,t){let n=Io[e];return!n||n.some(r=>t.includes(r))?void 0:n}var Ao=[["comment",/#[^\n]*/y],["string",/"(?:[^"\\\n]|\\.)*"?/y],["variable",/\$\w*/y],["spread",/\.\.\.\s*\w*/y],["directive",/@(?=filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if|lang|index|reverse|count|upsert)\w+/y],
["language",/@[\w:.*-]*/y],["number",/-?\d+(?:\.\d+)?(?![\w.])/y],["word",/<~?[^>\n]*>?|~?<[^>\n]*>?|~?[\p{L}_][\p{L}\p{N}_.-]*|~|0x[0-9a-fA-F]+|\d[\w-]*/uy]],at=new Set(
["has","eq","lt","le","gt","ge","between","anyofterms","allofterms","anyoftext","alloftext","ngram","regexp","match","near","within","contains","intersects","ui\
d_in","checkpwd","count","similar_to","nearest","search","highlight"]),ir=new Set(["uid","type","val","math","min","max","sum","avg","expand","len","distance","\
score","fuse"]);function fe(e){let t=[],n=[{place:"top",owner:"",argument:0,key:""}];for(let r=0;r<e.length;){if(/\s/.test(e[r])){r++;continue}let s=n.at(-1),[o,
a]=Do(e,r,s),i={kind:o,text:a,from:r,to:r+a.length,place:s.place,role:""};r=i.to,o==="mark"?Fo(i,t,n):o==="word"&&(i.role=Go(i,s,e)),o!=="comment"&&t.push(i)}return{
tokens:t,frames:n}}function Do(e,t,n){if(e[t]==="/"&&n.owner==="regexp"){let r=/\/(?:[^/\\\n]|\\.)*\/?\w*/y;return r.lastIndex=t,["pattern",r.exec(e)[0]]}for(let[
r,s]of Ao){s.lastIndex=t;let o=s.exec(e);if(o?.[0])return[r,o[0]]}return["mark",e[t]]}function Fo(e,t,n){let r=n.at(-1);switch(e.text){case"(":case"{":n.push(_o(
e.text,t,r));break;case")":case"}":n.length>1&&n.pop();break;case",":r.argument++,r.key="";break;case":":r.key=t.at(-1)?.text??""}}function _o(e,t,n){let r=t.at(
-1),s=r?.kind==="word"||r?.kind==="directive"?r.text.toLowerCase():(r?.kind==="language",""),o=i=>({place:i,owner:s,argument:0,key:""});if(e==="(")return n.place===
"top"?o(s==="schema"?"schema":"parameters"):s==="@filter"?o("filter"):s==="@groupby"?o("group"):r?.kind==="directive"||n.place==="directive"?o("directive"):n.place===
"blocks"?o("options"):n.place==="filter"&&r?.text==="("||n.place==="filter"&&/^(and|or|not)$/.test(s)?o("filter"):n.place==="body"&&!at.has(s)&&!ir.has(s)?o("op\
tions"):o("arguments");if(/^(set|delete)$/.test(s)&&(n.place==="blocks"||n.place==="quads"))return o("quads");if(n.place==="quads"||n.place==="schema")return o(
n.place);if(n.place!=="top")return o(s==="query"&&n.owner==="upsert"||s==="mutation"?"blocks":"body");let a=t.findLast(i=>i.place==="top"&&(i.role==="keyword"||
i.text==="}"))?.text.toLowerCase();return o(a==="fragment"?"body":a==="schema"?"schema":"blocks")}function Go(e,t,n){let r=/^\s*(\bas\b|[:({@]|)/.exec(n.slice(e.
to,e.to+40))?.[1],s=e.text.toLowerCase();switch(t.place){case"top":return/^(query|fragment|schema|upsert|mutation)$/.test(s)?"keyword":"block";case"blocks":return/^(as|var|shortest|set|delete|query|mutation)$/.
test(s)?"keyword":"block";case"options":return r===":"?"keyword":t.key==="func"?"function":/^order(asc|desc)$/.test(t.key)&&r!=="("?"predicate":"";case"filter":
return/^(and|or|not)$/.test(s)?"keyword":"function";case"arguments":return t.owner==="type"?"type":r==="("?"function":t.argument===0&&at.has(t.owner)&&s!=="uid"?
"predicate":"";case"group":return"predicate";case"body":return r===":"||r==="as"?"alias":s==="as"?"keyword":r==="("&&(at.has(s)||ir.has(s))?"function":s==="uid"?
"keyword":"predicate";default:return""}}var $t=e=>e.replace(/^[<~]+|>$/g,"");function St(e){return[...(/^[^{]*?\bquery\b[^({]*\(([^)]*)\)/s.exec(e.replace(/#[^\n]*/g,
""))?.[1]??"").matchAll(/(\$\w+)\s*:\s*(\w+)(!?)\s*(?:=\s*("(?:[^"\\]|\\.)*"|[^\s,]+))?/g)].map(([,n,r,s,o])=>({name:n,type:r,required:s==="!",initial:o?.startsWith(
'"')?JSON.parse(o):o??""}))}var it=e=>/^\s*(upsert\b|mutation\b|\{\s*(set|delete)\s*\{)/.test(e.replace(/#[^\n]*/g,""));function ye(e){let t=/^\s*#\s*(\S[^\n]*)/.
exec(e)?.[1];return t?t.trim():it(e)?"Change":/\bquery\s+(\w+)/.exec(e)?.[1]??fe(e).tokens.find(r=>r.place==="blocks"&&r.role==="block")?.text??"Untitled"}var zo=50;function Nt(e){let t=e.type==="uid"?"edge":e.type+(e.lang?"@":"");return[e.list&&e.type!=="uid"?`[${t}]`:t,...e.tokenizer??[],e.count?"count":""].filter(
Boolean).join(" ")}function cr(e,t,n){let r=e.slice(0,t),s=/(?:\.\.\.|[$@~]|<)?[\p{L}\p{N}_.]*$/u.exec(r)[0],o=t-s.length,a=fe(r.slice(0,o)),i=a.tokens.at(-1);if(i?.
kind==="string"&&i.to===o&&!/[^\\]"$/.test(i.text)||/#[^\n]*$/.test(r))return;let c=i!==void 0&&i.to===o,d=s.startsWith("@")?c&&i.kind==="word"?Qo(e):lt(un):Wo(
a,e,n,s),u=s.toLowerCase(),g=d.filter(b=>b.label.toLowerCase().includes(u)||b.label.toLowerCase().startsWith(u));return g.sort((b,E)=>Number(E.label.toLowerCase().
startsWith(u))-Number(b.label.toLowerCase().startsWith(u))),{from:o,suggestions:g.slice(0,zo)}}function Wo({tokens:e,frames:t},n,r,s){let o=t.at(-1),a=!t.some(i=>i.
place==="filter"||i.place==="body");if(s.startsWith("$"))return[...new Set(n.match(/\$\w+/g))].filter(i=>i!==s).map(i=>({label:i}));if(s.startsWith("..."))return lr(
n);switch(o.place){case"top":return[{label:"query",detail:"with variables",apply:`query name($a: string) {
  
}`},{label:"fragment",detail:"named fields",apply:`fragment name {
  
}`}];case"blocks":return[{label:"q(func: \u2026)",apply:"q(func: "},{label:"var(func: \u2026)",apply:"var(func: ",info:"A block that does not appear in the resu\
lt."}];case"options":return o.key==="func"?lt(xt,"(").filter(i=>i.label!=="uid_in"):o.key.startsWith("order")?r.predicates.filter(i=>i.type!=="uid").map(Tt):o.key?
[]:[...t.at(-2)?.place==="blocks"&&o.argument===0?[{label:"func",apply:"func: "}]:[],...lt(dn,": ")];case"filter":return e.at(-1)?.text===")"?[{label:"and"},{label:"\
or"}]:[...lt(xt,"("),{label:"not"}];case"arguments":return Bo(o,a,n,r);case"group":return r.predicates.map(Tt);case"body":return[...ur(r),...lt(pn),...lr(n)];default:
return[]}}function Bo(e,t,n,r){if(e.owner==="type"||e.owner==="expand")return[...e.owner==="expand"?[{label:"_all_"}]:[],...r.types.map(o=>({label:o.name,detail:"\
type"}))];if(e.argument>0)return[];if(!at.has(e.owner))return[...new Set([...n.matchAll(/([\w]+)\s+as\b/g)].map(o=>o[1]))].map(o=>({label:o,detail:"variable"}));
let s=r.predicates.filter(o=>!t||!kt(e.owner,o.tokenizer??[]));return e.owner==="has"||e.owner==="count"?ur({...r,predicates:s}):s.filter(o=>o.type!=="uid").map(
Tt)}var dr=e=>/^~?[\w.-]+$/.test(e)?e:`<${e}>`,Tt=e=>({label:dr(e.predicate),detail:Nt(e)});function ur(e){let t=e.predicates.filter(n=>n.reverse).map(n=>({label:`\
~${dr(n.predicate)}`,detail:"edge backwards"}));return[...e.predicates.map(Tt),...t,{label:"dgraph.type",detail:"[string]"}]}var lr=e=>[...e.matchAll(/\bfragment\s+(\w+)/g)].
map(t=>({label:`...${t[1]}`,detail:"fragment"}));function Qo(e){return[...[...new Set(["en",...[...e.matchAll(/@([a-z]{2})\b/g)].map(n=>n[1])])].map(n=>({label:`\
@${n}`})),{label:"@.",detail:"any language"},{label:"@*",detail:"all languages"}]}var lt=(e,t="")=>Object.entries(e).map(([n,{form:r,text:s}])=>({label:n,detail:r,
info:s,apply:r.startsWith(`${n}(`)?`${n}(`:n+(t===": "?t:"")}));function pr(e,t,n){let r=fe(e).tokens.find(i=>i.from<=t&&t<i.to);if(!r)return;let s=r.text.toLowerCase(),
o=r.role==="predicate"?void 0:un[s]??(r.role==="function"?xt[s]:void 0)??pn[s]??dn[s],a=n.predicates.find(i=>i.predicate===$t(r.text));return o?{from:r.from,to:r.
to,text:`${o.form}
${o.text}`}:a&&r.role==="predicate"?{from:r.from,to:r.to,text:`${a.predicate}: ${Nt(a)}`}:void 0}import{signal as Vo}from"../lib/preact.js";import{signal as fn}from"../lib/preact.js";var mn="dragg.session",A=fn(JSON.parse(sessionStorage.getItem(mn)??"null")??void 0);A.subscribe(e=>{e?sessionStorage.
setItem(mn,JSON.stringify(e)):sessionStorage.removeItem(mn)});var Le=fn(!1);function Je(){return A.value?{"X-Dgraph-AccessToken":A.value.access}:{}}var Re=fn(void 0),
mr=0,Jo=9*6e4;async function fr(){return A.value?((Re.value===void 0||mr<Date.now())&&(mr=Date.now()+Jo,Re.value=await gn({refresh_token:A.value.refresh},"?oper\
ator=true").then(e=>e.access,()=>"")),Re.value?{Authorization:`Bearer ${Re.value}`}:{}):{}}async function gr(e,t,n){let r=await gn({userid:e,password:t,namespace:n});
A.value={user:e,namespace:n,...r},Re.value=void 0,Le.value=!1}function br(){A.value=void 0,Le.value=!0}async function vr(){let e=A.value;if(!e)return!1;try{return A.
value={...e,...await gn({refresh_token:e.refresh})},!0}catch{return A.value=void 0,!1}}async function gn(e,t=""){let r=await(await fetch(`/login${t}`,{method:"P\
OST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e)})).json();if(r.errors)throw new Error(r.errors[0].message);return{access:r.data.accessJWT,
refresh:r.data.refreshJWT}}var he=Vo(!0),z=class extends Error{class;line;column;constructor(t,n={}){super(t),this.class=n.class??"",this.line=n.line??0,this.column=n.column??0}},bn=class extends Error{constructor(){
super(`no response from ${location.host}`)}};async function T(e,t={}){let n=await yr(e,t),r=await hr(n);wr(n,r)&&!e.startsWith("/v1/")&&await vr()&&(n=await yr(
e,t),r=await hr(n)),wr(n,r)&&!A.value&&(Le.value=!0);let s=xr(r)??kr(n,r);if(s&&!(t.keepData&&r.data))throw s;return r}async function yr(e,t){let n=e.startsWith(
"/v1/")?await fr():Je();t.type&&(n["Content-Type"]=t.type);let r=t.method??(t.body===void 0?"GET":"POST");try{let s=await fetch(e,{method:r,headers:n,body:t.body,
signal:t.signal});return he.value=!0,s}catch(s){throw t.signal?.aborted?s:(he.value=!1,new bn)}}Object.defineProperty(BigInt.prototype,"toJSON",{value(){return JSON.
rawJSON(String(this))}});function Ho(e,t,{source:n=""}={}){return typeof t=="number"&&!Number.isSafeInteger(t)&&/^-?\d+$/.test(n)?BigInt(n):t}async function hr(e){
let t=await e.text();try{let n=/^\/(query|mutate|graphql)/.test(new URL(e.url).pathname)&&/\d{16}/.test(t);return t===""?{}:JSON.parse(t,n?Ho:void 0)}catch{return{
errors:[{message:t.slice(0,1e3)}]}}}function xr(e){let{errors:t}=e??{};return t?.[0]&&new z(t.map(n=>n.message).join(`
`),{...t[0].locations?.[0],...t[0].extensions})}function kr(e,t){if(e.ok)return;let{code:n,message:r}=t??{};return new z(r??`the server returned status ${e.status}`,
{class:n})}function wr(e,t){return(xr(t)??kr(e,t))?.class==="unauthenticated"}function $r(){let e=0;setInterval(()=>{e++,!document.hidden&&(!he.value||e%5===0)&&
T("/health").catch(()=>{})},1e3)}var Ko=16<<20;async function se(e,t={}){let n=t.explain?"explain=true":"debug=true&profile=true",r=await T(`/query?${n}&response-size=${Ko}${t.timeout?`&query-t\
imeout=${t.timeout}`:""}`,{type:"application/json",body:JSON.stringify({query:e,variables:t.values??{}}),signal:t.signal}),s=r.extensions??{};return{data:r.data??
{},milliseconds:(s.server_latency?.total_ns??0)/1e6,plan:s.profile??s.explain??[],unknownPredicates:s.unknown_predicates??[]}}async function ct(e,t={}){let{data:n}=await se(
e,{values:t});return Object.values(n)[0]??[]}async function Sr(e,t){let{data:n,extensions:r}=await T("/mutate",{type:e.trimStart().startsWith("[")?"application/\
json":"application/rdf",body:e,signal:t}),s=r?.txn??{},o=s.preds??[];return{startTs:s.start_ts??0,hash:s.hash??"",keys:s.keys??[],preds:o,predicates:[...new Set(
o.map(a=>a.replace(/^\d+-\d+-/,"")))].sort(),edges:r?.metrics?.num_uids?.mutation_cost??0,uids:n.uids??{}}}async function vn(e,t){let n=e.hash?`&hash=${encodeURIComponent(
e.hash)}`:"",r=JSON.stringify({keys:e.keys,preds:e.preds});await T(`/commit?startTs=${e.startTs}${n}${t?"":"&abort=true"}`,{type:"application/json",body:r})}import{computed as Tr,signal as Nr}from"../lib/preact.js";var C=Nr({predicates:[],types:[]}),$e=Nr(!1),K=Tr(()=>new Map(C.value.predicates.map(e=>[e.predicate,e]))),Ct=e=>e.startsWith("dgraph.");async function ie(){let{
data:e}=await T("/query",{type:"application/dql",body:"schema {}"});C.value={predicates:(e.schema??[]).filter(t=>!Ct(t.predicate)),types:(e.types??[]).filter(t=>!Ct(
t.name))},$e.value=!0}function R(e){let[,t,n]=/^(~?)(.*)$/s.exec(e);return/^[\w.-]+$/.test(n)?e:`${t}<${n}>`}var Se=Tr(()=>{let e=n=>{let r=n.predicate.split(/[./]/).
at(-1),s=["name","title","label"].indexOf(r);return s>=0?s+(r===n.predicate?0:3):n.unique?6:7};return C.value.predicates.filter(n=>(n.type==="string"||n.type===
"default")&&e(n)<7).sort((n,r)=>e(n)-e(r)).map(n=>n.predicate)});function oe(e){for(let t of Se.value){let n=Object.keys(e).filter(a=>a===t||a.startsWith(`${t}@`)),
r=[...navigator.languages.map(a=>a.slice(0,2)),"en"],s=n.find(a=>a===t)??n.find(a=>r.some(i=>a.includes(`@${i}`)))??n[0],o=s&&e[s];if(o)return String(Array.isArray(
o)?o[0]:o)}return String(e.uid??"")}async function Pt(e,t=10,n){let r=e.trim();if(/^0x[0-9a-f]+$/i.test(r))return[{uid:r,label:r,type:"uid"}];let s=Se.value.slice(0,4).flatMap((l,c)=>Uo(l,r).map((d,u)=>`\
q${c}_${u}(func: ${d}, first: ${t}) { uid dgraph.type label: ${Ve(l)} }`));if(r===""||s.length===0)return[];let{data:o}=await se(`{ ${s.join(`
`)} }`,{signal:n}),a=new Map;for(let l of Object.values(o).flat())a.set(String(l.uid),yn(l));let i=l=>l.label.toLowerCase()===r.toLowerCase()?0:l.label.toLowerCase().
startsWith(r.toLowerCase())?1:2;return[...a.values()].sort((l,c)=>i(l)-i(c)||l.label.localeCompare(c.label)).slice(0,t)}function yn(e){let t=e.label??oe(e);return{
uid:String(e.uid),label:String(Array.isArray(t)?t[0]:t),type:hn(e)}}var hn=e=>String(e["dgraph.type"]?.[0]??""),Ve=e=>R(e)+(K.value.get(e)?.lang?"@en:.":"");function Te(){
let e=Se.value[0];return e?`name: ${Ve(e)}`:"uid"}function Uo(e,t){let{lang:n,tokenizer:r=[]}=K.value.get(e),s=R(e)+(n?"@.":""),o=JSON.stringify(t),a=r.some(i=>i!==
"trigram")?[`eq(${s}, ${o})`]:[];return r.includes("trigram")&&t.length>=3?[...a,`regexp(${s}, /${t.replace(/[^\p{L}\p{N}\s]/gu,"\\$&")}/i)`]:r.includes("term")?
[...a,`allofterms(${s}, ${o})`]:r.includes("fulltext")?[...a,`alloftext(${s}, ${o})`]:a}function Cr(e){let t=Te(),n=e.predicates.filter(l=>l.type==="uid"),r=n.findLast(l=>l.count&&l.list)??n[0],s=e.predicates.find(l=>l.type==="datetime"),o=e.predicates.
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
  }`)}if(a.length===0&&e.predicates[0]){let{predicate:l}=e.predicates[0];a.push({title:`Ten nodes with ${l}`,text:wn(l)})}return a.slice(0,3)}function wn(e){let n=K.
value.get(e)?.type==="uid"?`${R(e)} (first: 10) { ${Te()} }`:Ve(e),r=Se.value[0]===e?"uid":Te();return`# Ten nodes with ${e}
{
  nodes(func: has(${R(e)}), first: 10) {
    ${r}
    ${n}
  }
}
`}import{signal as Yo}from"../lib/preact.js";var Zo=500,ae=Yo([]),Xo=new Promise(e=>{let t=indexedDB.open("dragg",1);t.onupgradeneeded=()=>t.result.createObjectStore(
"queries",{keyPath:"text"}),t.onsuccess=()=>e(t.result),t.onerror=()=>e(void 0)});async function Pr(){return(await Xo)?.transaction("queries","readwrite").objectStore(
"queries")}async function Or(){let e=(await Pr())?.getAll();e&&(e.onsuccess=()=>ae.value=[...ae.value,...e.result].sort((t,n)=>n.at-t.at))}async function xn(e){
let t=ae.value.find(n=>n.text===e.text);await Er({...e,at:Date.now(),saved:t?.saved})}async function Ot(e,t,n){let r=ae.value.find(s=>s.text===e);await Er({...r??
{text:e,values:t,at:Date.now()},saved:n})}async function Er(e){let t=[e,...ae.value.filter(s=>s.text!==e.text)].sort((s,o)=>o.at-s.at),n=t.filter(s=>!s.saved).slice(
Zo);ae.value=t.filter(s=>!n.includes(s));let r=await Pr();r?.put(e);for(let s of n)r?.delete(s.text)}import{h as m,useEffect as ma,useRef as fa,useState as Mt}from"../lib/preact.js";import{h as Ke,useEffect as qr,useRef as kn}from"../lib/preact.js";import{signal as Rr}from"../lib/preact.js";var Lr="dragg.theme",Mr=matchMedia("(prefers-color-scheme: dark)"),Me=Rr(localStorage.getItem(Lr)??"system"),He=Rr(!1);
function jr(){He.value=Me.value==="dark"||Me.value==="system"&&Mr.matches,document.documentElement.dataset.theme=He.value?"dark":"light"}Me.subscribe(e=>{localStorage.
setItem(Lr,e),jr()});Mr.addEventListener("change",jr);var le=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Et({title:e,unit:t,colourName:n,times:r,values:s}){let o=kn(null),a=kn(void 0),i=kn([[],[]]);i.current=[r,s.map(c=>isNaN(c)?null:c)],qr(()=>{let c=!0;return import("./charts.js").
then(({createChart:d})=>{!c||!o.current||(a.current=d(o.current,le(n),le("dim"),le("line")),a.current.set(...i.current))}),()=>{c=!1,a.current?.remove(),a.current=
void 0}},[He.value]),qr(()=>a.current?.set(...i.current),[r]);let l=s.findLast(c=>!isNaN(c));return Ke("figure",null,Ke("figcaption",null,Ke("span",{class:"dim"},
e)," ",Ke("b",null,l===void 0?"\u2013":l<10?l.toFixed(1):Math.round(l))," ",Ke("span",{class:"dim"},t)),Ke("div",{ref:o,"aria-hidden":"true"}))}function ce(e){let t=["B","kB","MB","GB","TB"],n=0;for(;e>=1e3&&n<t.length-1;n++)e/=1e3;return`${n===0||e>=100?Math.round(e):e.toFixed(1)} ${t[n]}`}function Rt(e){
return e<1?"less than a second":e<100?`${Math.round(e)} s`:e<6e3?`${Math.round(e/60)} min`:`${Math.round(e/3600)} h`}import{h as F,useMemo as aa,useState as Qr}from"../lib/preact.js";var $n=async()=>(await T("/v1/tablets")).tablets;async function Ir(){let e=T("/v1/queries").catch(()=>({queries:[]})),[t,n,r,s,o,a,i]=await Promise.all([T("/v1/\
nodes"),T("/v1/groups"),$n(),T("/v1/moves"),T("/v1/operations"),T("/v1/rebalance/plan"),T("/v1/topology")]);return{queries:(await e).queries,nodes:t.nodes,groups:n.
groups,tablets:r,moves:s.moves,operations:o.operations,plan:a,sites:i}}var je=(e,t,n={})=>T(`/v1/${t}`,{method:e,type:"application/json",body:JSON.stringify(n)}),
Ar=(e,t)=>je("POST",`nodes/${e}/${t?"drain":"undrain"}`),Dr=(e,t)=>je("POST",`groups/${e}/leader`,{node:t}),Fr=(e,t)=>je("POST",`tablets/${encodeURIComponent(e.
predicate)}/move`,{group:t,namespace:e.namespace}),_r=e=>je("DELETE",`moves/${e}`),Gr=e=>je("DELETE",`queries/${e}`),zr=()=>je("POST","rebalance/run"),Wr=async()=>await je(
"POST","nodes");import{computed as ea,signal as ta}from"../lib/preact.js";var dt=2,Sn=1,Ue=ta(void 0);async function Br(){if(!A.value){Ue.value=void 0;return}let e="{ getCurrentUser { groups { name rules { predicate permission } } } }",
{data:t}=await T("/admin",{type:"application/json",body:JSON.stringify({query:e})}),n=t?.getCurrentUser?.groups??[],r=new Map;for(let s of n.flatMap(o=>o.rules??
[]))r.set(s.predicate,(r.get(s.predicate)??0)|s.permission);Ue.value=n.some(s=>s.name==="guardians")?void 0:r}function Ne(e,t){return Ue.value?(t===void 0?[...Ue.
value.values()]:[Ue.value.get(t)??0,Ue.value.get("dgraph.all")??0]).some(r=>(r&e)!==0):!0}var na=/^(localhost|.*\.localhost|127\..*|\[::1\])$/.test(location.hostname),
we=ea(()=>A.value?Re.value===""?"Only guardians of namespace 0 can change the cluster.":"":na||location.protocol==="https:"?"":"Without access control, the clus\
ter can only be changed from the machine of a node.");import{h as Tn,useLayoutEffect as ra,useRef as sa,useState as oa}from"../lib/preact.js";function Ye({label:e,count:t,height:n,header:r,role:s="table",render:o}){
let a=sa(null),[i,l]=oa({top:0,height:600});ra(()=>{let g=()=>a.current&&l({top:a.current.scrollTop,height:a.current.clientHeight}),b=new ResizeObserver(g);return b.
observe(a.current),()=>b.disconnect()},[]);let c=Math.max(0,Math.floor(i.top/n)-10),d=Math.min(t,Math.ceil((i.top+i.height)/n)+10),u=[];for(let g=c;g<d;g++)u.push(
o(g));return Tn("div",{class:"grid",ref:a,role:s,"aria-label":e,"aria-rowcount":s==="table"?t:void 0,tabIndex:0,onScroll:g=>l({top:g.currentTarget.scrollTop,height:g.
currentTarget.clientHeight})},r,Tn("div",{role:"presentation",style:{height:`${c*n}px`}}),u,Tn("div",{role:"presentation",style:{height:`${Math.max(0,t-d)*n}px`}}))}var ia=[["predicate","Tablet"],["group","Group"],["bytes","Size"],["load","Requests a second"]];function Jr({state:e,act:t}){let[n,r]=Qr(""),[s,o]=Qr("bytes"),a=e.
groups.filter(c=>c.id>0),i=aa(()=>e.tablets.filter(d=>d.predicate.toLowerCase().includes(n.toLowerCase())&&!Ct(d.predicate)).sort((d,u)=>s==="predicate"?d.predicate.
localeCompare(u.predicate):Number(u[s]??0)-Number(d[s]??0)),[e.tablets,n,s]),l=F("div",{role:"row",class:"header tablet"},ia.map(([c,d])=>F("div",{role:"columnh\
eader",class:c==="bytes"||c==="load"?"number":"","aria-sort":s===c?c==="predicate"?"ascending":"descending":void 0},F("button",{onClick:()=>o(c)},d,s===c&&" \u2193"))));
return F("section",{class:"panel tablets","aria-label":"Tablets"},F("div",{class:"head"},F("h2",null,"Tablets"),F("input",{type:"search","aria-label":"Find a ta\
blet",placeholder:"Find a tablet",value:n,onInput:c=>r(c.currentTarget.value)}),F("span",{class:"dim"},i.length)),F(Ye,{label:"Tablets",count:i.length,height:33,
header:l,render:c=>F(la,{key:i[c].predicate,tablet:i[c],groups:a.map(d=>d.id),act:t})}))}function la({tablet:e,groups:t,act:n}){return F("div",{role:"row",class:"\
tablet"},F("div",{role:"cell"},F("code",null,e.predicate)),F("div",{role:"cell"},t.length>1&&!e.moving_to?F("select",{"aria-label":`Group of ${e.predicate}`,disabled:we.
value!=="",value:e.group,onChange:r=>n(()=>Fr(e,Number(r.currentTarget.value)))},t.map(r=>F("option",null,r))):e.moving_to?`${e.group} \u2192 ${e.moving_to}`:e.
group),F("div",{role:"cell",class:"number"},e.bytes===null?"":ce(e.bytes)),F("div",{role:"cell",class:"number"},e.load?.toFixed(1)))}import{signal as ca}from"../lib/preact.js";var Vr=2e3,da=10*6e4/Vr,qe=ca([]),Lt;function ua(e,t){let n={},r=[];for(let[,s,o,a]of e.matchAll(/^dragg_request_duration_seconds_(bucket|count)\{([^}]*)\} (\S+)$/gm)){
let i=/kind="(\w+)"/.exec(o)[1];s==="count"?n[i]=Number(a):i==="query"&&r.push([Number(/le="([^"]+)"/.exec(o)[1].replace("+Inf","Infinity")),Number(a)])}return{
at:t,counts:n,buckets:r}}function pa(e,t){let n=t.at-e.at,r=(...i)=>i.reduce((l,c)=>l+((t.counts[c]??0)-(e.counts[c]??0)),0)/n,s=t.buckets.map(([i,l],c)=>[i,l-(e.
buckets[c]?.[1]??0)]),o=s.at(-1)?.[1]??0,a=s.find(([,i])=>i>=o*.99);return{at:t.at,queries:r("query"),changes:r("mutate","commit"),p99:o>0?(a?.[0]??NaN)*1e3:NaN}}
function Hr(){let e=async()=>{if(document.hidden)return;let n=await fetch("/metrics",{headers:Je()}).catch(()=>{});if(!n?.ok)return;let r=ua(await n.text(),Date.
now()/1e3);Lt&&r.at-Lt.at<30&&(qe.value=[...qe.value,pa(Lt,r)].slice(-da)),Lt=r};e();let t=setInterval(()=>{e()},Vr);return()=>clearInterval(t)}function Kr(){let[e,t]=Mt(),[n,r]=Mt(""),[s,o]=Mt(""),a=fa("");a.current=s;let i=()=>Ir().then(d=>(t(d),o("")),d=>o(d instanceof z&&d.class==="denied"?"denied":
d.message));ma(()=>{i();let d=setInterval(()=>!document.hidden&&a.current!=="denied"&&void i(),2e3),u=Hr();return()=>{clearInterval(d),u()}},[]);let l=d=>{r(""),
d().then(i,u=>r(u.message))};if(s==="denied")return m("main",null,m("section",{class:"panel"},m("div",{class:"empty"},m("h1",null,"Cluster"),m("p",null,"Only op\
erators see the state of the cluster. Log in as a guardian of namespace 0."))));let c=qe.value.map(d=>d.at);return m("main",{class:"cluster"},m("section",{class:"\
panel charts","aria-label":"Charts"},m("h1",{class:"hidden"},"Cluster"),m(Et,{title:"Queries",unit:"a second",colourName:"n1",times:c,values:qe.value.map(d=>d.queries)}),
m(Et,{title:"99 % of queries take at most",unit:"ms",colourName:"n2",times:c,values:qe.value.map(d=>d.p99)}),m(Et,{title:"Changes",unit:"a second",colourName:"n\
3",times:c,values:qe.value.map(d=>d.changes)}),m("p",{class:"small dim"},"of the node that serves this page, ",location.host)),we.value&&m("p",{class:"panel not\
ice dim"},we.value),n&&m("p",{class:"panel notice error",role:"alert"},n),s&&m("p",{class:"panel notice error",role:"alert"},s),e&&m(ga,{state:e,act:l}),e&&e.queries.
length>0&&m(ha,{queries:e.queries,act:l}),e&&e.sites.topology.sites?.length?m(wa,{sites:e.sites}):null,e&&m(Jr,{state:e,act:l}))}function ga({state:e,act:t}){let{
nodes:n,groups:r,moves:s,operations:o,plan:a}=e,i=n.filter(c=>c.unresponsive).length,l=o.filter(c=>c.kind==="drain"&&c.state==="running");return m("section",{class:"\
panel","aria-label":"Groups"},m("div",{class:"head"},m("h2",null,i===0?"All nodes respond":m("span",{class:"bad"},i," of ",n.length," nodes do not respond")),m(
"span",{class:"fill"}),n.length<=2?m(ya,null):a.moves.length>0&&m("span",{class:"row"},m("span",{class:"dim",title:a.moves.map(c=>`${c.predicate}: ${c.reason}`).
join(`
`)},"Groups are uneven:"," ",a.moves.map(c=>`${c.predicate} \u2192 group ${c.to}`).slice(0,2).join(", "),a.moves.length>2&&" \u2026"),m("button",{class:"framed",
disabled:a.blocked.length>0||we.value!=="",title:a.blocked.join(`
`),onClick:()=>t(()=>zr())},"Rebalance"))),m("ul",{class:"groups"},r.map(c=>m(ba,{key:c.id,group:c,nodes:n.filter(d=>d.group===c.id),isOnly:r.length<=2,act:t})),
s.map(c=>m("li",{class:"row",key:c.id},m("code",null,c.predicate)," moves from group ",c.from," to ",c.to,c.step&&`: ${c.step}, ${ce(c.bytes)}`,m("button",{disabled:we.
value!=="",onClick:()=>t(()=>_r(c.id))},"Cancel"))),l.map(c=>m("li",{class:"row",key:c.id},"Node ",c.node," is being drained. ",c.reason))))}function ba({group:e,
nodes:t,isOnly:n,act:r}){return m("li",{class:"group"},m("b",null,e.id===0?"Zeros":`Group ${e.id}`),m("ul",null,t.map(s=>m(va,{key:s.address,node:s,canDrain:s.kind===
"alpha"&&!(n&&t.length===1),canLead:t.length>1&&s.kind==="alpha",act:r}))),e.id>0&&m("span",{class:"dim"},e.tablets," tablets, ",ce(e.bytes)))}function va({node:e,
canDrain:t,canLead:n,act:r}){let s=[e.leader&&"leads",e.learner&&"learner",e.draining&&"draining",e.unresponsive&&"does not respond"].filter(Boolean).join(", ");
return m("li",{class:"row"},m("i",{class:`dot ${e.unresponsive?"off":""}`}),m("span",null,e.kind," ",e.id)," ",m("span",{class:e.unresponsive?"bad":"dim"},s)," ",
m("span",{class:"small dim"},e.address),n&&!e.leader&&!e.learner&&!e.unresponsive&&m("button",{disabled:we.value!=="",onClick:()=>r(()=>Dr(e.group,e.id))},"Let \
lead"),t&&m("button",{disabled:we.value!=="",onClick:()=>r(()=>Ar(e.id,!e.draining))},e.draining?"End draining":"Drain"))}function ya(){let[e,t]=Mt("");return e===
""?m("button",{class:"framed",onClick:()=>{Wr().then(n=>t(n.command),n=>t(n.message))}},"Add a node\u2026"):m("code",{class:"command"},e)}function ha({queries:e,
act:t}){return m("section",{class:"panel","aria-label":"Running queries"},m("div",{class:"head"},m("h2",null,"Running queries")),m("ul",{class:"groups"},e.map(n=>m(
"li",{class:"row",key:n.id},m("code",{class:"cut",title:n.text},n.text.replace(/\s+/g," ")),m("span",{class:"fill"}),m("span",{class:"dim"},n.user," ",(n.age_ms/
1e3).toFixed(1)," s, ",ce(n.memory_bytes)),m("button",{class:"danger",onClick:()=>t(()=>Gr(n.id))},"Cancel")))))}function wa({sites:e}){return m("section",{class:"\
panel","aria-label":"Sites"},m("div",{class:"head"},m("h2",null,"Sites")),m("ul",{class:"groups"},e.topology.sites.filter(t=>!t.removed).map(t=>{let n=e.progress?.
find(s=>s.site===t.name),r=n?.received?Math.max(0,Math.round((Date.now()-Date.parse(n.received))/1e3)):void 0;return m("li",{class:"row",key:t.id},m("i",{class:`\
dot ${n?.error?"off":""}`}),m("b",null,t.name),m("span",{class:"dim"},t.name===e.site?"this cluster":`${n?.merged.toLocaleString("en")??0} values and edges merg\
ed`,r!==void 0&&`, ${r} s behind`,t.leaving&&", leaving"),n?.error&&m("span",{class:"bad"},n.error))})))}import{h as D,useEffect as Ia,useState as xs}from"../lib/preact.js";import{h as P,useEffect as Yr,useRef as Zr,useState as Ie}from"../lib/preact.js";function Ze(e,t,n="text/plain"){let r=document.createElement("a");r.href=URL.createObjectURL(t instanceof Blob?t:new Blob([t],{type:n})),r.download=e,r.click(),
setTimeout(()=>URL.revokeObjectURL(r.href),1e4)}var Ur=2e8;function Xr(e,t,n,r){let s=new Worker("/ui/dist/importer.js",{type:"module"}),o={kind:"start",file:e,type:t,isDryRun:n,headers:Je()};return s.onmessage=
({data:a})=>r(a),s.postMessage(o),()=>s.terminate()}function es(){let[e,t]=Ie(),[n,r]=Ie(!1),[s,o]=Ie(),a=Zr(null);return Ne(dt)?e&&s!==void 0?P(ka,{file:e,type:s,
again:()=>(o(void 0),t(void 0))}):P("div",{class:`import ${n?"over":""}`,onDragOver:i=>(i.preventDefault(),r(!0)),onDragLeave:()=>r(!1),onDrop:i=>(i.preventDefault(),
r(!1),t(i.dataTransfer?.files[0]))},P("p",null,"Drop a file here: CSV, JSON, N-Quads, Turtle or GraphML, also compressed."),P("button",{class:"framed",onClick:()=>a.
current?.click()},"Choose a file"),P("input",{ref:a,type:"file",hidden:!0,"aria-label":"File",onChange:i=>t(i.currentTarget.files?.[0])}),e&&e.size>Ur&&P("p",null,
"This file has ",ce(e.size),". Load it with the command, which is faster: ",P("code",null,"dragg live -f ",e.name)),e&&e.size<=Ur&&P(xa,{file:e,start:o})):P("p",
{class:"import dim"},"You may read data, but not change it.")}function xa({file:e,start:t}){let[n,r]=Ie(),[s,o]=Ie("");Yr(()=>(r(void 0),Xr(e,"",!0,r)),[e]);let a=n?.
plan;return P("div",{class:"chosen"},P("h2",null,e.name,", ",ce(e.size)),n?.error&&P("p",{class:"bad"},n.error),!a&&!n?.error&&P("p",{role:"status"},"Checking t\
he file\u2026"),a&&P("p",null,a.records.toLocaleString("en")," records, ",a.file.slice(e.name.length+2),"."),a?.predicates&&P("p",{class:"dim"},"New predicates.\
 Their types follow from all values; define them in Schema to choose others."),a?.predicates&&P("pre",{class:"mono",tabIndex:0,"aria-label":"New predicates"},a.
predicates.join(`
`)),a?.notes?.map(i=>P("p",{class:"warn"},i)),a?.notes?.some(i=>i.includes(" --"))&&P("p",{class:"dim"},"The flags are those of ",P("code",null,"dragg live -f ",
e.name),"."),a?.file.includes(": table ")&&P("label",{class:"row"},"Type of the new nodes ",P("input",{value:s,onInput:i=>o(i.currentTarget.value)})),a&&P("butt\
on",{class:"run",onClick:()=>t(s)},"Import"))}function ka({file:e,type:t,again:n}){let[r,s]=Ie(),[o,a]=Ie(!1),i=Zr(Date.now()).current,l=o||r?.isDone===!0;Yr(()=>l?
void ie():Xr(e,t,!1,s),[l]);let{facts:c=0,skipped:d=[],notes:u=[],error:g="",counts:b,plan:E}=r??{},f=(Date.now()-i)/1e3,O=b&&E?.records?(b.loaded+b.skipped)/E.
records:0,p=h=>h.toLocaleString("en");return P("div",{class:"import"},P("h2",null,e.name),P("progress",{"aria-label":`Import of ${e.name}`,value:O}),P("p",{role:"\
status"},p(c)," ",l?`facts imported in ${f.toFixed(1)} s`:`facts, ${p(Math.round(c/f))} a second`,!l&&O>.05&&`, ${Rt(f*(1-O)/O)} left`,".",o&&" Stopped; the ser\
ver may have stored some more.",r?.isDone&&!g&&b&&` ${p(b.records)} records read = ${p(b.loaded)} loaded + ${p(b.skipped)} skipped.`),g&&P("p",{class:"bad"},g),
u.map(h=>P("p",{class:"warn"},h)),d.length>0&&P("p",{class:"warn"},d.length," skipped. The first: ",d[0].reason," ",P("button",{onClick:()=>Ze("skipped.txt",d.map(
h=>`# ${h.reason}
${h.text}
`).join(""))},"Save them")),P("div",{class:"row"},!l&&P("button",{onClick:()=>a(!0)},"Stop"),l&&P("button",{class:"framed",onClick:n},"Import another file")))}import{h as $,useEffect as Ea,useState as ft}from"../lib/preact.js";var $a=e=>typeof e=="object"&&e!==null&&!Array.isArray(e),jt=e=>typeof e=="number"||typeof e=="bigint";function Xe(e){let t=Array.isArray(e)?e:[e];return t.every(
n=>$a(n)&&!("coordinates"in n))?t:[]}function Nn(e){let t=new Map,n=(r,s)=>{for(let[o,a]of Object.entries(r)){let i=a===null?[]:Xe(a);if(i.length===0)continue;let l=[
...s,o];if(t.set(JSON.stringify(l),l),l.length<20)for(let c of i)n(c,l)}};return n(e,[]),[...t.values()].sort((r,s)=>r.length-s.length)}function ts(e){let t=Nn(
e);return t.find(n=>ns(e,n).reduce((r,s)=>r+s.nodes.length,0)>1)??t[0]??[]}function ns(e,t){let n=[{parent:void 0,nodes:[e]}];for(let r of t)n=n.flatMap(({nodes:s})=>s.
map(o=>({parent:o,nodes:o[r]==null?[]:Xe(o[r])})));return n}function rs(e,t,n,r){let s=ns(e,t),o=new Set;for(let d of s.flatMap(u=>u.nodes))for(let u of Object.
keys(d))(u!=="uid"||n)&&o.add(u);let a=[...o],i=t.length>1&&s.filter(d=>d.nodes.length>0).length>1,l=s.flatMap(({parent:d,nodes:u})=>u.map(g=>[...i?[r(d)]:[],...a.
map(b=>Sa(g[b]))]));return{columns:(i?[t.at(-2),...a]:a).map((d,u)=>({name:d,isNumber:l.some(g=>g[u]!=null)&&l.every(g=>g[u]==null||jt(g[u]))})),rows:l}}function Sa(e){
if(e==null||jt(e)||typeof e=="boolean")return e;let t=Xe(e);return t.length>0?t.length:Array.isArray(e)?e.map(B).join(", "):B(e)}function B(e){return e==null?"":
typeof e=="object"?JSON.stringify(e):String(e).replace(/^(\d{4}-\d\d-\d\d)T00:00:00Z$/,"$1")}function ss(e,t,n){let r=(s,o)=>{if(s==null||o==null)return s==null?
o==null?0:1:-1;let a=jt(s)&&jt(o)?+(s>o)-+(s<o):String(s).localeCompare(String(o),void 0,{numeric:!0});return n?-a:a};return[...e].sort((s,o)=>r(s[t],o[t]))}function Cn(e){
let t=n=>{let r=typeof n=="string"&&/^(\s*[-=+@＝＋－＠]|[\t\r])/.test(n)?`'${n}`:B(n);return/[",;\t\r\n]/.test(r)?`"${r.replaceAll('"','""')}"`:r};return[e.
columns.map(n=>n.name),...e.rows].map(n=>n.map(t).join(",")).join(`
`)}var ut={nodes:new Map,edges:new Map},de=e=>e.type||e.edge||"node";function qt(e,t,n){return t.startsWith("~")?{from:n,to:e,name:t.slice(1)}:{from:e,to:n,name:t}}
function Pn(e,t,n){let r=new Map(e.nodes),s=new Map(e.edges);for(let a of t){let i=r.get(a.uid),l=a.label!==a.uid?a.label:i?.label??a.label;r.set(a.uid,{...a,label:l,
type:a.type||(i?.type??""),edge:i?.edge||a.edge})}let o=new Map;for(let a of s.values())o.set(`${a.from} ${a.to}`,a);for(let a of n){let i=o.get(`${a.to} ${a.from}`);
i&&i.name!==a.name||a.from===a.to||(s.set(`${a.from} ${a.name} ${a.to}`,a),o.set(`${a.from} ${a.to}`,a))}return{nodes:r,edges:s}}function It(e,t){let n=new Map,
r=[],s=(o,a)=>{let i=String(o.uid??"");if(i){let l=t(o),c=n.get(i),d=o["dgraph.type"]?.[0]??"";n.set(i,{uid:i,label:l===i&&c?c.label:l,type:d||(c?.type??""),edge:c?.
edge||a})}for(let[l,c]of Object.entries(o))for(let d of c===null?[]:Xe(c))s(d,l.replace(/^~/,"")),i&&d.uid&&r.push(qt(i,l,String(d.uid)))};for(let[o,a]of Object.
entries(e))for(let i of Xe(a))s(i,o);return Pn(ut,[...n.values()],r)}function os(e,t){return{nodes:new Map([...e.nodes].filter(([n])=>n!==t)),edges:new Map([...e.
edges].filter(([,n])=>n.from!==t&&n.to!==t))}}function as(e,t,n){let r=new Map;for(let{from:i,to:l}of e.edges.values())for(let c of[i,l])r.set(c,(r.get(c)??0)+1);
let s=[...e.nodes.values()].sort((i,l)=>(r.get(l.uid)??0)-(r.get(i.uid)??0)).slice(0,t),o=new Map(s.map(i=>[i.uid,i])),a=[...e.edges].filter(([,i])=>o.has(i.from)&&
o.has(i.to)).slice(0,n);return{nodes:o,edges:new Map(a)}}function At(e){let t=new Map;for(let n of e.nodes.values())t.set(de(n),(t.get(de(n))??0)+1);return[...t].
sort((n,r)=>r[1]-n[1])}var On=25,pt=()=>`uid dgraph.type ${Se.value.slice(0,3).map((e,t)=>`label${t}: ${Ve(e)}`).join(" ")}`;function Ae(e,t=""){let n=e.label0??e.label1??e.label2??oe(
e);return{uid:String(e.uid),label:String(Array.isArray(n)?n[0]:n),type:hn(e),edge:t.replace(/^~/,"")}}function En(e){return e.filter(t=>t.type==="uid").flatMap(
t=>t.reverse?[t.predicate,`~${t.predicate}`]:[t.predicate])}async function Rn(e){let t=C.value.predicates.filter(l=>l.type!=="password"),n=t.filter(l=>l.type!==
"uid").map(l=>`${R(l.predicate)}${l.lang?"@*":""}`),r=En(t),s=r.map((l,c)=>`e${c}: count(${R(l)})`),[o]=await ct(`{ node(func: uid(${e})) { uid dgraph.type ${[...n,
...s].join(`
`)} } }`),a=o??{uid:e},i=l=>l!=="uid"&&l!=="dgraph.type"&&!/^e\d+$/.test(l);return{node:{...Ae(a),label:yn(a).label},types:a["dgraph.type"]??[],values:Object.entries(
a).filter(([l])=>i(l)),edges:r.flatMap((l,c)=>Number(a[`e${c}`]??0)>0?[[l,Number(a[`e${c}`])]]:[])}}async function cs(e,t,n=0){if(t.length===0)return{nodes:[],edges:[]};
let r=t.map((a,i)=>`e${i}: ${R(a)} (first: ${On}, offset: ${n}) { ${pt()} }`),[s]=await ct(`{ node(func: uid(${e})) { ${r.join(`
`)} } }`),o=t.flatMap((a,i)=>[s?.[`e${i}`]??[]].flat().map(l=>({name:a,node:l})));return{nodes:o.map(({name:a,node:i})=>Ae(i,a)),edges:o.map(({name:a,node:i})=>qt(
e,a,String(i.uid)))}}async function Dt(e){return(await ct(`{ nodes(func: uid(${e.join(", ")})) { ${pt()} } }`)).map(n=>Ae(n))}var Ta=200,is=12;function ls(e,t,n,r){
let s=En(C.value.predicates).map(R).join(`
    `);return`{
  path as shortest(from: ${e}, to: ${t}, numpaths: ${n}, depth: ${r}) {
    ${s}
  }
  nodes(func: uid(path)) { ${Te()} }
}`}async function ds(e,t){let n=(await se(ls(e,t,1,is))).data._path_?.[0],r=Number(n?._weight_??is),s=ls(e,t,Ta,r);if(!n)return{nodes:[],edges:[],text:s};let o=((await se(
s)).data._path_??[]).flatMap(Na),a=[...new Set(o.flatMap(i=>[i.from,i.to]))];return{nodes:await Dt(a),edges:o,text:s}}function Na(e){let t=[];for(let n=e;n;){let r=Object.
entries(n).find(([,s])=>typeof s=="object"&&s!==null);if(!r)break;t.push(qt(String(n.uid),r[0],String(r[1].uid))),n=r[1]}return t}async function us(){let e=C.value.
types.map(r=>r.name);if(e.length===0)return[];let{data:t}=await se(`{ ${e.map((r,s)=>`t${s}(func: type(${R(r)})) { count(uid) }`).join(`
`)} }`);return e.map((r,s)=>[r,Number(t[`t${s}`]?.[0]?.count??0)]).filter(([,r])=>r>0).sort((r,s)=>s[1]-r[1])}async function ps(e){let t=En(C.value.predicates).
slice(0,20),n=t.map((a,i)=>`c${i} as count(${R(a)})`).join(`
`),r=t.map((a,i)=>`c${i}`).join(" + "),s=t.length>0?"orderdesc: val(n), ":"";return(await ct(`{
  ${t.length>0?`var(func: type(${R(e)})) { ${n} n as math(${r}) }`:""}
  nodes(func: ${t.length>0?"uid(n)":`type(${R(e)})`}, ${s}first: 12) { ${pt()} }
}`)).map(a=>({uid:String(a.uid),label:Ae(a).label,type:e}))}var ms=e=>({uid:"_:new",startTs:0,types:e?[e]:[],values:{},edges:{}}),et=e=>e.replace(/@[\w-]*$/,""),Ca=200;async function mt(e){let t=C.value.predicates.filter(
a=>a.type!=="password"),n=t.map((a,i)=>a.type==="uid"?`e${i}: ${R(a.predicate)} (first: ${Ca}) { ${pt()} }`:R(a.predicate)+(a.lang?"@*":"")),{data:r,extensions:s}=await T(
"/query",{type:"application/dql",body:`{ node(func: uid(${e})) { dgraph.type ${n.join(`
`)} } }`}),o={uid:e,startTs:s.txn.start_ts,types:[],values:{},edges:{}};for(let[a,i]of Object.entries(r.node[0]??{})){let l=/^e(\d+)$/.exec(a);a==="dgraph.type"?
o.types=i:l?o.edges[t[Number(l[1])].predicate]=[i].flat().map(c=>({uid:String(c.uid),label:Ae(c).label,type:Ae(c).type})):o.values[a]=[i].flat().map(c=>typeof c==
"object"?JSON.stringify(c):String(c))}return o}function fs(e){let t=new Set([...Object.keys(e.values).map(et),...Object.keys(e.edges)]);for(let n of C.value.types)
if(e.types.includes(n.name))for(let{name:r}of n.fields)t.add(r);return[...t].flatMap(n=>K.value.get(n)??[]).sort((n,r)=>+(n.type==="uid")-+(r.type==="uid"))}function Mn(e,t){
let n=t.uid.startsWith("_:")?t.uid:`<${t.uid}>`,r=[],s=[];for(let o of new Set([...Object.keys(e.values),...Object.keys(t.values)])){let[a,i]=[e.values[o]??[],(t.
values[o]??[]).filter(u=>u!=="")],l=et(o),c=o.slice(l.length),d=K.value.get(l)?.list;if(d)for(let u of a)i.includes(u)||r.push(`${n} <${l}> ${JSON.stringify(u)}\
 .`);!d&&a.length>0&&i.length===0&&r.push(`${n} <${o}> * .`);for(let u of i)a.includes(u)||s.push(`${n} <${l}> ${JSON.stringify(u)}${c} .`)}for(let o of new Set(
[...Object.keys(e.edges),...Object.keys(t.edges)])){let[a,i]=[e.edges[o]??[],t.edges[o]??[]].map(l=>l.map(c=>c.uid));for(let l of a)i.includes(l)||r.push(`${n} \
<${o}> <${l}> .`);for(let l of i)a.includes(l)||s.push(`${n} <${o}> <${l}> .`)}for(let o of t.types)(!e.types.includes(o)||t.uid.startsWith("_:"))&&s.push(`${n}\
 <dgraph.type> ${JSON.stringify(o)} .`);for(let o of e.types)t.types.includes(o)||r.push(`${n} <dgraph.type> ${JSON.stringify(o)} .`);return{remove:r,set:s}}function gs(e,t,n){
let r={...n,values:{},edges:{},types:Ln(!0,String,e.types,t.types,n.types)};for(let s of Object.keys({...n.values,...t.values})){let o=K.value.get(et(s))?.list===
!0;r.values[s]=Ln(o,String,e.values[s],t.values[s],n.values[s])}for(let s of Object.keys({...n.edges,...t.edges})){let o=K.value.get(s)?.list===!0;r.edges[s]=Ln(
o,a=>a.uid,e.edges[s],t.edges[s],n.edges[s])}return r}function Ln(e,t,n=[],r=[],s=[]){let[o,a]=[new Set(n.map(t)),new Set(r.map(t))],i=r.filter(d=>!o.has(t(d)));
if(!e&&i.length>0)return i;let l=new Set(i.map(t));return[...s.filter(d=>!l.has(t(d))&&(a.has(t(d))||!o.has(t(d)))),...i]}async function bs(e,t){let{remove:n,set:r}=Mn(
e,t),s=e.startTs>0?`&startTs=${e.startTs}`:"",{data:o}=await T(`/mutate?commitNow=true${s}`,{type:"application/rdf",body:`{ delete {
${n.join(`
`)}
} set {
${r.join(`
`)}
} }`});return o.uids.new??t.uid}async function vs(e){let t=[...Object.keys(e.values).map(et),...Object.keys(e.edges),"dgraph.type"].map(n=>`<${e.uid}> <${n}> * \
.`);await T("/mutate?commitNow=true",{type:"application/rdf",body:`{ delete {
${[...new Set(t)].join(`
`)}
} }`})}import{h as De,useEffect as Pa,useId as Oa,useState as jn}from"../lib/preact.js";function tt({label:e,choose:t}){let n=Oa(),[r,s]=jn(""),[o,a]=jn(),[i,l]=jn(0);Pa(()=>{if(r.trim()===""){a(void 0);return}let u=new AbortController,g=setTimeout(
()=>{Pt(r,10,u.signal).then(b=>{u.signal.aborted||(a(b),l(0))},()=>{})},60);return()=>{clearTimeout(g),u.abort()}},[r]);let c=u=>{u&&(s(""),t(u))},d=u=>{let g=o?.
length??0;if(u.key==="ArrowDown"||u.key==="ArrowUp")l((i+(u.key==="ArrowDown"?1:-1)+g)%Math.max(1,g));else if(u.key==="Enter")c(o?.[i]);else if(u.key==="Escape")
s("");else return;u.preventDefault()};return De("div",{class:"search"},De("input",{type:"text",role:"combobox","aria-label":e,placeholder:`${e}\u2026`,"aria-exp\
anded":o!==void 0,"aria-controls":n,"aria-activedescendant":o?.length?`${n}-${i}`:void 0,value:r,onInput:u=>s(u.currentTarget.value),onKeyDown:d}),De("ul",{id:n,
role:"listbox","aria-label":"Nodes",hidden:o===void 0},o?.map((u,g)=>De("li",{id:`${n}-${g}`,role:"option","aria-selected":g===i,onClick:()=>c(u)},De("span",{class:"\
cut"},u.label)," ",De("span",{class:"dim"},u.type||u.uid))),o?.length===0&&De("li",{role:"option","aria-selected":"false",class:"dim"},"No name contains \u201C",
r,"\u201D")))}function ys({initial:e,saved:t,deleted:n}){let[r,s]=ft(e),[o,a]=ft(e),[i,l]=ft({}),[c,d]=ft(""),[u,g]=ft([]);Ea(()=>{s(e),a(e),l({})},[e]);let{remove:b,set:E}=Mn(
r,o),f=new Set([...b,...E].map(y=>y.split(" ")[1])).size,O=[...new Set([...fs(o),...C.value.predicates.filter(y=>u.includes(y.predicate))])],p=C.value.predicates.
filter(y=>!O.includes(y)&&y.type!=="password"),h=async()=>{d("");try{let y=await bs(r,o);l({}),t(y)}catch(y){if(!(y instanceof z&&["aborted","conflict"].includes(
y.class))||o.uid==="_:new"){d(y.message);return}let Ee=await mt(o.uid),qo=Object.keys({...r.values,...Ee.values}).filter(ot=>String(r.values[ot])!==String(Ee.values[ot]));
l(Object.fromEntries(qo.map(ot=>[ot,Ee.values[ot]??[]]))),s(Ee),a(gs(r,o,Ee)),d("Someone else has changed this node. Check the marked values, and save again.")}},
S=(y,V)=>a({...o,values:{...o.values,[y]:V}}),ke=(y,V)=>a({...o,edges:{...o.edges,[y]:V}}),cn=()=>{vs(r).then(n,y=>d(y.message))};return $("form",{class:"node-f\
orm",onSubmit:y=>(y.preventDefault(),void h())},$("div",{class:"scroll fields"},$("label",null,$("span",null,"type"),$("input",{value:o.types.join(" "),list:"ty\
pes",onChange:y=>a({...o,types:y.currentTarget.value.split(/\s+/).filter(Boolean)})})),$("datalist",{id:"types"},C.value.types.map(y=>$("option",null,y.name))),
O.map(y=>y.type==="uid"?$(ja,{key:y.predicate,name:y.predicate,nodes:o.edges[y.predicate]??[],isList:y.list===!0,change:V=>ke(y.predicate,V)}):Ra(y,o).map(V=>$(
La,{key:V,field:V,predicate:y,values:o.values[V]??[],theirs:i[V],change:Ee=>S(V,Ee)}))),p.length>0&&$("select",{"aria-label":"Add a field",value:"",onChange:y=>g(
[...u,y.currentTarget.value])},$("option",{value:""},"Add a field\u2026"),p.map(y=>$("option",null,y.predicate)))),c&&$("p",{class:"notice bad",role:"alert"},c),
$("div",{class:"bar"},$("button",{class:"run",disabled:f===0},"Save",f>0&&` ${f} ${f===1?"change":"changes"}`),$("button",{type:"button",disabled:f===0,onClick:()=>a(
r)},"Undo"),$("span",{class:"fill"}),o.uid!=="_:new"&&$("button",{type:"button",class:"danger",onClick:()=>confirm(`Delete all values and edges of ${o.uid}?`)&&
cn()},"Delete\u2026")))}function Ra(e,t){let n=Object.keys(t.values).filter(r=>et(r)===e.predicate);return n.length>0?n:[e.lang?`${e.predicate}@en`:e.predicate]}
function La({field:e,predicate:t,values:n,theirs:r,change:s}){let o=!Ne(dt,t.predicate),a=o?`You may read ${t.predicate}, but not change it.`:void 0,i=(d,u)=>$(
Ma,{label:u,type:t.type,isFixed:o,value:n[d]??"",change:g=>s(Object.assign([...n],{[d]:g}))}),l=$("span",null,e," ",$("i",{class:"small dim"},t.type)),c=r&&$("e\
m",{class:"warn"},"Now: ",r.join(", ")||"deleted");return t.list?$("div",{class:"edges",role:"group","aria-label":e,title:a},l,$("ul",null,[...n,""].map((d,u)=>$(
"li",{key:u},i(u,u<n.length?`${e} ${u+1}`:`Add to ${e}`)))),c):$("label",{title:a},l,i(0),c)}function Ma({label:e,type:t,isFixed:n,value:r,change:s}){return t===
"bool"?$("select",{disabled:n,value:r,onChange:o=>s(o.currentTarget.value)},$("option",{value:""},"\u2013"),$("option",null,"true"),$("option",null,"false")):t===
"string"||t==="default"?$("textarea",{"aria-label":e,disabled:n,rows:Math.min(6,r.split(`
`).length),value:r,onInput:o=>s(o.currentTarget.value)}):$("input",{"aria-label":e,disabled:n,value:B(r),inputMode:["int","float","bigfloat"].includes(t)?"decim\
al":void 0,onInput:o=>s(o.currentTarget.value)})}function ja({name:e,nodes:t,isList:n,change:r}){let s=!Ne(dt,e);return $("div",{class:"edges",role:"group","ari\
a-label":e},$("span",null,e),$("ul",null,t.map(o=>$("li",{key:o.uid},$("a",{href:`#data?node=${o.uid}`},o.label),$("button",{type:"button",disabled:s,"aria-labe\
l":`Remove ${o.label}`,onClick:()=>r(t.filter(a=>a!==o))},"\xD7"))),!s&&$("li",null,$(tt,{label:`Add to ${e}`,choose:o=>r(n?[...t.filter(a=>a.uid!==o.uid),o]:[o])}))))}import{signal as qa}from"../lib/preact.js";function hs(){let[e,t]=location.hash.slice(1).split("?",2);return{page:e||"query",parameters:new URLSearchParams(t)}}
var ue=qa(hs());addEventListener("hashchange",()=>ue.value=hs());function q(e,t={}){location.hash=ws(e,t)}function Ft(e,t={}){history.replaceState(null,"",`#${ws(
e,t)}`)}function ws(e,t){let n=new URLSearchParams(t).toString();return n?`${e}?${n}`:e}function ks(){let e=ue.value.parameters.get("node"),t=ue.value.parameters.get("type"),[n,r]=xs(),[s,o]=xs("");Ia(()=>{e&&$e.value?mt(e).then(r,i=>o(i.message)):
r(t===null?void 0:ms(t))},[e,t,$e.value]);let a=i=>{o(`Saved ${i}.`),i===e?mt(i).then(r):q("data",{node:i})};return D("main",{class:"data"},D("section",{class:"\
panel","aria-label":"Edit"},D("div",{class:"head"},D("h1",{class:"cut"},n?e?oe({...n.values,uid:e}):"New node":"Edit a node"),D(tt,{label:"Find a node",choose:i=>(o(
""),q("data",{node:i.uid}))}),D("span",{class:"fill"}),e&&D("a",{href:`#explore?node=${e}`},"Explore"),D("select",{"aria-label":"New node",value:"",onChange:i=>q(
"data",{type:i.currentTarget.value==="-"?"":i.currentTarget.value})},D("option",{value:""},"New node\u2026"),C.value.types.map(i=>D("option",null,i.name)),D("op\
tion",{value:"-"},"without a type"))),s&&D("p",{class:"notice",role:"status"},s),n?D(ys,{initial:n,saved:a,deleted:()=>(o(`Deleted ${e}.`),q("data"))}):D("div",
{class:"empty"},D("h2",null,"Change values and edges"),D("p",{class:"dim"},"Find a node by its name or uid, or add a new one. Nothing is saved until you say so."))),
D("section",{class:"panel","aria-label":"Import"},D("div",{class:"head"},D("h2",null,"Import")),D(es,null)))}import{h as L,useEffect as Fn,useState as Es}from"../lib/preact.js";import{signal as gt}from"../lib/preact.js";import{signal as Aa}from"../lib/preact.js";var U=Aa(void 0);var nt=class{graph=gt(ut);selected=gt([]);details=gt(void 0);crumbs=gt([]);notice=gt("");connection="";walks=[];roots=[];offsets=new Map;constructor(t=ut){this.
graph.value=t}async complete(){let t=[...this.graph.value.nodes.values()].filter(n=>!n.type||n.label===n.uid).map(n=>n.uid);t.length>0&&t.length<=5e3&&this.add(
await Dt(t),[])}add(t,n){this.graph.value=Pn(this.graph.value,t,n)}async show(t){this.graph.value.nodes.has(t)||(this.roots.push(t),this.add(await Dt([t]),[])),
await this.select(t)}async select(t){this.notice.value="";let n=this.selected.value.filter(o=>o!==t&&this.graph.value.nodes.has(o)).slice(-1);this.selected.value=
t?[...n,t]:[];let r=t&&this.graph.value.nodes.get(t);if(!r){this.details.value=void 0;return}this.crumbs.value=[...this.crumbs.value.filter(o=>o.uid!==t),r].slice(
-8);let s=await Rn(t);this.selected.value.at(-1)===t&&(this.details.value=s),U.value={kind:"selected",subject:r.label}}async expand(t,n){let r=this.details.value?.
node.uid===t?this.details.value:await Rn(t),s=n?[n]:r.edges.map(([l])=>l),o=n?this.offsets.get(`${t} ${n}`)??0:0,{nodes:a,edges:i}=await cs(t,s,o);for(let l of s)
this.walks.some(c=>c.uid===t&&c.edge===l)||this.walks.push({uid:t,edge:l}),this.offsets.set(`${t} ${l}`,o+On);this.add(a,i),this.connection="",U.value={kind:"ex\
panded",subject:this.graph.value.nodes.get(t)?.label??t}}shown=(t,n)=>this.offsets.get(`${t} ${n}`)??0;hide(t){this.graph.value=os(this.graph.value,t),this.select()}async connect(){
let[t,n]=this.selected.value,{nodes:r,edges:s,text:o}=await ds(t,n);this.add(r,s);let a=c=>this.graph.value.nodes.get(c)?.label??c;this.selected.value=[t,n],U.value=
{kind:"connected",subject:`${a(t)}, ${a(n)}`};let i=r.filter(c=>c.uid!==t&&c.uid!==n);this.connection=`# How are ${a(t)} and ${a(n)} connected?
${o}
`;let l=`${a(t)} and ${a(n)}`;this.notice.value=s.length===0?`No path connects ${l}.`:i.length===0?`${l} are neighbours: ${s.map(c=>c.name).join(", ")}.`:`${l} \
are connected through ${Da(i)}.`}clear(){[this.walks,this.roots]=[[],[]],this.offsets.clear(),this.connection="",[this.graph.value,this.crumbs.value]=[ut,[]],this.
select()}queryText(){if(this.connection)return this.connection;let t=(r,s,o)=>{let a="  ".repeat(s),i=[`${a}${Te()}`];for(let{edge:l}of this.walks.filter(c=>c.uid===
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
name===s&&a===t?[i]:[]})}};function Da(e){let t=new Map;for(let n of e)t.set(de(n),[...t.get(de(n))??[],n.label]);return[...t].sort((n,r)=>n[1].length-r[1].length).
map(([n,r])=>`${n}: ${r.sort().slice(0,5).join(", ")}${r.length>5?` and ${r.length-5} more`:""}`).join("; ")}import{h as pe,useEffect as _t,useMemo as Fa,useRef as Gt,useState as _a}from"../lib/preact.js";function $s(e,t){let n=new Map,r=o=>{let{left:a,top:i}=e.getBoundingClientRect();return{x:o.clientX-a,y:o.clientY-i}};e.addEventListener("pointerdown",o=>{e.setPointerCapture(
o.pointerId),n.set(o.pointerId,r(o)),t({kind:"move",...r(o)}),t(n.size===1?{kind:"down",...r(o)}:{kind:"release"})}),e.addEventListener("pointermove",o=>{let a=[
...n.values()];n.has(o.pointerId)&&n.set(o.pointerId,r(o));let[i,l]=n.values();if(!i||!l){t({kind:"move",...r(o)});return}let c=Math.hypot(i.x-l.x,i.y-l.y),d=Math.
hypot(a[0].x-a[1].x,a[0].y-a[1].y);t({kind:"wheel",x:(i.x+l.x)/2,y:(i.y+l.y)/2,factor:c/Math.max(d,1)})});let s=o=>{n.delete(o.pointerId)&&n.size===0&&t({kind:"\
up",...r(o)})};e.addEventListener("pointerup",s),e.addEventListener("pointercancel",s),e.addEventListener("wheel",o=>{o.preventDefault(),t({kind:"wheel",...r(o),
factor:Math.exp(-o.deltaY/(o.ctrlKey?100:400))})})}var qn=8,Ga={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function zt({graph:e,selected:t,select:n,expand:r,hide:s,panel:o}){let a=Gt(null),
i=Gt(void 0),l=Gt({select:n});l.current={select:n};let[c,d]=_a(new Set),u=Fa(()=>At(e),[e]),g=Gt(new Map);g.current=za(u.map(([p])=>p),g.current);let b=(p,h=[])=>i.
current?.postMessage(p,h);_t(()=>{let p=document.createElement("canvas");p.setAttribute("aria-hidden","true"),a.current.prepend(p);let h=new Worker("/ui/dist/wo\
rker.js",{type:"module"});i.current=h;let S=p.transferControlToOffscreen();b({kind:"canvas",canvas:S,font:new URL("/ui/lib/inter.woff2",location.href).href},[S]),
h.onmessage=({data:y})=>{y.kind==="picked"?l.current.select(y.id,y.again):y.kind==="pointing"?p.style.cursor=y.id?"pointer":"":a.current?.dispatchEvent(new CustomEvent(
"report",{detail:y}))},$s(p,b);let ke=new ResizeObserver(()=>{let{clientWidth:y,clientHeight:V}=a.current;y===0||V===0||(b({kind:"panels",...Ss(a.current,y)}),b(
{kind:"size",width:y,height:V,ratio:devicePixelRatio}))});ke.observe(a.current);let cn=()=>b({kind:"report"});return a.current.addEventListener("askreport",cn),
()=>{ke.disconnect(),h.terminate(),p.remove()}},[]),_t(()=>{let p=Array.from({length:qn},(h,S)=>le(`n${S+1}`));b({kind:"colours",colours:{panel:le("panel"),ink:le(
"ink"),dim:le("dim"),edge:le("edge"),go:le("go"),groups:p}})},[He.value]),_t(()=>{let p=[...e.nodes.values()].filter(S=>!c.has(de(S))),h=new Set(p.map(S=>S.uid));
b({kind:"graph",nodes:p.map(S=>({id:S.uid,label:S.label,group:g.current.get(de(S))})),edges:[...e.edges.values()].filter(S=>h.has(S.from)&&h.has(S.to))})},[e,c]),
_t(()=>{b({kind:"select",ids:t}),b({kind:"panels",...Ss(a.current,a.current.clientWidth)})},[t.join()]);let E=t.at(-1),f=p=>{if(p.target!==p.currentTarget||p.ctrlKey||
p.metaKey||p.altKey)return;let h=Ga[p.key],S=p.key.toLowerCase();if(h)b({kind:"walk",x:h[0],y:h[1]});else if((S==="enter"||S==="e")&&E)r(E);else if(S==="h"&&E)s(
E);else if(S==="escape")n(void 0,!1);else if(S==="+"||S==="-")b({kind:"zoom",factor:S==="+"?1.3:1/1.3});else if(S==="f")b({kind:"fit"});else return;p.preventDefault()},
O=p=>{let h=new Set(c);h.delete(p)||h.add(p),d(h)};return pe("div",{class:"graph",ref:a},pe("div",{class:"twin",role:"listbox",tabIndex:0,"aria-label":`Graph of\
 ${e.nodes.size} nodes and ${e.edges.size} edges. Arrows follow edges, E expands, H hides.`,"aria-activedescendant":E&&`node-${E}`,onKeyDown:f},[...e.nodes.values()].
filter((p,h)=>h<100||p.uid===E).map(p=>pe("span",{role:"option",id:`node-${p.uid}`,key:p.uid,"aria-selected":p.uid===E},p.label,", ",de(p)))),pe("div",{class:"l\
egend"},u.slice(0,10).map(([p,h])=>pe("button",{"aria-pressed":!c.has(p),onClick:()=>O(p)},pe("i",{class:"dot",style:{background:`var(--n${g.current.get(p)+1})`}}),
p," ",pe("span",null,h.toLocaleString("en"))))),pe("div",{class:"zoom"},pe("button",{"aria-label":"Zoom out",onClick:()=>b({kind:"zoom",factor:1/1.3})},"\u2212"),
pe("button",{onClick:()=>b({kind:"fit"})},"Fit"),pe("button",{"aria-label":"Zoom in",onClick:()=>b({kind:"zoom",factor:1.3})},"+")),o)}function za(e,t){let n=new Map(
e.flatMap(r=>t.has(r)?[[r,t.get(r)]]:[]));for(let r of e){if(n.has(r))continue;let s=new Set(n.values()),o=Array.from({length:qn},(a,i)=>i).find(a=>!s.has(a));n.
set(r,o??n.size%qn)}return n}function Ss(e,t){let{left:n,top:r}=e.getBoundingClientRect(),s=[...e.querySelectorAll(".legend, .zoom, .node")].map(o=>{let a=o.getBoundingClientRect();
return{left:a.left-n-8,right:a.right-n+8,top:a.top-r-8,bottom:a.bottom-r+8}});return{boxes:s,reserved:t<600?s:[...s,{left:t-286,right:t,top:0,bottom:290}]}}import{h as I}from"../lib/preact.js";function Wt({exploration:e}){let t=e.selected.value.at(-1),n=t?e.graph.value.nodes.get(t):void 0;if(!n)return null;let r=e.details.value?.node.uid===t?e.details.
value:void 0,s=e.selected.value.length>1?e.graph.value.nodes.get(e.selected.value[0]):void 0,o=a=>{a.catch(i=>e.notice.value=i.message)};return I("aside",{class:"\
node","aria-label":"Selected node"},I("header",null,I("h2",{class:"cut",title:n.label},n.label),I("button",{"aria-label":"Close",onClick:()=>o(e.select())},"\xD7")),
I("p",{class:"dim"},r?.types.join(", ")||de(n)," ",I("code",null,n.uid)),I("dl",null,r?.values.filter(([,a])=>B(a)!==n.label).map(([a,i])=>I("div",null,I("dt",null,
a),I("dd",{title:B(i)},Array.isArray(i)?i.map(B).join(", "):B(i))))),I("ul",null,r?.edges.map(([a,i])=>{let l=e.shown(n.uid,a);return I("li",null,I("button",{class:"\
mono",disabled:l>=i,onClick:()=>o(e.expand(n.uid,a))},a),I("span",null,l>0&&l<i?`${l} of ${i}`:i.toLocaleString("en")))})),s&&I("button",{class:"framed",onClick:()=>o(
e.connect())},"How is it connected to ",s.label,"?"),I("footer",null,I("button",{onClick:()=>o(e.expand(n.uid))},"Expand ",I("kbd",null,"E")),I("button",{onClick:()=>e.
hide(n.uid)},"Hide ",I("kbd",null,"H")),I("button",{onClick:()=>q("data",{node:n.uid})},"Edit")))}import{computed as Ns,signal as In}from"../lib/preact.js";var Bt="dragg.queries",Ts=JSON.parse(localStorage.getItem(Bt)??"[]"),_=In(Ts.length>0?Ts:[{id:1,text:"",values:{}}]),Ce=In(Number(sessionStorage.getItem(Bt))||_.
value[0].id),Q=Ns(()=>_.value.find(e=>e.id===Ce.value)??_.value[0]),me=In({}),X=Ns(()=>me.value[Q.value.id]??{text:""});_.subscribe(e=>localStorage.setItem(Bt,JSON.
stringify(e)));Ce.subscribe(e=>sessionStorage.setItem(Bt,String(e)));function Qt(e){let{id:t}=Q.value;_.value=_.value.map(n=>n.id===t?{...n,...e}:n)}function ee(e,t={}){
let n=_.value.find(s=>s.text===e)??(e?_.value.find(s=>s.text.trim()===""):void 0);if(n){Ce.value=n.id,Qt({text:e,values:t});return}let r=1+Math.max(..._.value.map(
s=>s.id));_.value=[..._.value,{id:r,text:e,values:t}],Ce.value=r}function Cs(e){me.value[e]?.abort?.abort();let t=_.value.filter(r=>r.id!==e),n=_.value.findIndex(
r=>r.id===e);_.value=t.length>0?t:[{id:e+1,text:"",values:{}}],Ce.value===e&&(Ce.value=(_.value[n]??_.value.at(-1)).id)}var An=e=>ye(e.text);async function xe(e=!1){
let{id:t,text:n}=Q.value;if(n.trim()==="")return;let r=Wa(Q.value),s=new AbortController,o=me.value[t];o?.abort?.abort();let a=i=>{me.value[t]?.abort===s&&(me.value=
{...me.value,[t]:{...me.value[t],abort:void 0,started:void 0,...i}})};o?.pending&&vn(o.pending,!1).catch(()=>{}),me.value={...me.value,[t]:{text:n,result:o?.result,
plan:o?.plan,started:Date.now(),abort:s}};try{if(it(n))a({pending:await Sr(n,s.signal)});else if(e)a({plan:(await se(n,{values:r,explain:e,signal:s.signal})).plan});else{
let i=await se(n,{values:r,signal:s.signal});a({result:i,plan:i.plan}),xn({text:n,values:r,milliseconds:i.milliseconds})}}catch(i){if(s.signal.aborted){a({});return}
a({error:i}),xn({text:n,values:r,error:i.message})}}async function Dn(e){let{id:t}=Q.value,{pending:n,...r}=X.value;if(!n)return;let s=o=>me.value={...me.value,
[t]:{...r,...o}};try{await vn(n,e);let o=Object.values(n.uids);s({message:e?o.length>0?`Saved. New nodes: ${o.slice(0,5).join(", ")}${o.length>5?" \u2026":""}`:
"Saved.":"Nothing was changed."}),e&&await ie()}catch(o){s({error:o})}}var Ps=()=>X.value.abort?.abort();function Wa(e){return Object.fromEntries(St(e.text).flatMap(
({name:t})=>e.values[t]?[[t,e.values[t]]]:[]))}function Os(e){let t=Object.keys(e.values).length>0?`&values=${encodeURIComponent(JSON.stringify(e.values))}`:"";
return`${location.origin}/#query?text=${encodeURIComponent(e.text)}${t}`}var W=new nt,rt=e=>{W.notice.value=e.message},Rs=e=>{W.show(e).catch(rt)};function Ls(){let e=W.graph.value,t=ue.value.parameters.get("node")??"";Fn(()=>{t.split(
",").filter(o=>/^0x[0-9a-f]+$/.test(o)&&!W.graph.value.nodes.has(o)).reduce((o,a)=>o.then(()=>W.show(a)),Promise.resolve()).catch(rt)},[t]);let n=W.crumbs.value;
Fn(()=>Ft("explore",n.length>0?{node:n.map(s=>s.uid).join(",")}:{}),[n]);let r=()=>{ee(W.queryText()),q("query")};return L("main",{class:"explore"},L("section",
{class:"panel","aria-label":"Explore"},L("div",{class:"head"},L("h1",{class:"hidden"},"Explore"),L(tt,{label:"Find a node",choose:s=>Rs(s.uid)}),L("ol",{class:"\
crumbs","aria-label":"Path"},n.map(s=>L("li",null,L("button",{class:"cut",onClick:()=>{W.select(s.uid).catch(rt)}},s.label)))),L("span",{class:"fill"}),e.nodes.
size>0&&L("button",{onClick:()=>W.clear()},"Clear"),e.nodes.size>0&&L("button",{class:"framed",onClick:r},"Show as query")),W.notice.value&&L("p",{class:"notice",
role:"status"},W.notice.value),e.nodes.size===0?L(Ba,null):L(zt,{graph:e,selected:W.selected.value,expand:s=>{W.expand(s).catch(rt)},select:(s,o)=>{(o?W.expand(
s):W.select(s)).catch(rt)},hide:s=>W.hide(s),panel:L(Wt,{exploration:W})})))}function Ba(){let[e,t]=Es([]),[n,r]=Es(),s=a=>{ps(a).then(i=>r({type:a,nodes:i}),rt)};
Fn(()=>{us().then(a=>{t(a),a[0]&&s(a[0][0])},()=>{})},[C.value]);let o=e.reduce((a,[,i])=>a+i,0);return L("div",{class:"empty"},L("h2",null,"Begin with a node"),
L("p",{class:"dim"},o>0?"Search for a name, or choose one of these. A click on a node shows its neighbours.":"The database has no nodes with a type. Search for \
a name or a uid."),C.value.predicates.length===0&&L("a",{class:"button",href:"#tour"},"Take the tour, with an example"),L("div",{class:"row wrap"},e.map(([a,i])=>L(
"button",{class:"framed","aria-pressed":n?.type===a,onClick:()=>s(a)},a," ",L("span",{class:"dim"},i.toLocaleString("en"))))),n&&L("ul",{class:"choices","aria-l\
abel":n.type},n.nodes.map(a=>L("li",null,L("button",{onClick:()=>Rs(a.uid)},a.label)))))}import{h as v,signal as bt,useEffect as Ws,useMemo as _s,useState as Vn}from"../lib/preact.js";var Qa=/"""[^]*?"""|"(?:[^"\\\n]|\\.)*"?|#[^\n]*|\.\.\.|[$@]?[\p{L}_][\p{L}\p{N}_]*|[^\s,]/gu,Jt=e=>e.replace(/[[\]!]/g,"");function Ms(e,{types:t,roots:n}){let r=[],
s=n.query,o,a="";for(let[i]of e.matchAll(Qa)){let l=r.at(-1),c=l?.last&&t.get(Jt(l.last.type));i.startsWith("#")||(i==="{"?(l?.inputs?r.push({inputs:c?.fields??
[]}):r.push({type:o?t.get(o):l?c:t.get(s??"")}),o=void 0):i==="("?r.push({inputs:l?.last&&"args"in l.last?l.last.args:[]}):i==="}"||i===")"?r.pop():a==="on"?o=i:
!l&&i in n?s=n[i]:l&&(l.last=(l.type?.fields??l.inputs)?.find(d=>d.name===i)??l.last),a=i)}return{frames:r,previous:a}}function js(e,t,n){let r=e.slice(0,t),s=/[$@]?[\p{L}\p{N}_]*$/u.
exec(r)[0],o=t-s.length,{frames:a,previous:i}=Ms(r.slice(0,o),n);if(/#[^\n]*$/.test(r)||/^"[^"]*$/.test(i))return;let l=s.toLowerCase(),c=Ja(a.at(-1),i,s,e,n).filter(
d=>d.label.toLowerCase().includes(l));return c.sort((d,u)=>Number(u.label.toLowerCase().startsWith(l))-Number(d.label.toLowerCase().startsWith(l))),{from:o,suggestions:c.
slice(0,50)}}function Ja(e,t,n,r,s){let o=i=>({label:i});if(n.startsWith("$"))return[...new Set(r.match(/\$\w+/g))].filter(i=>i!==n).map(o);if(n.startsWith("@"))
return["@include","@skip","@cascade"].map(o);if(t==="on")return[...s.types.values()].filter(i=>/OBJECT|INTERFACE/.test(i.kind)&&!i.kind.startsWith("INPUT")).map(
i=>o(i.name));if(!e)return[...Object.keys(s.roots).filter(i=>s.roots[i]),"fragment"].map(o);if(e.inputs&&t===":"){let i=Jt(e.last?.type??"");return(i==="Boolean"?
["true","false"]:s.types.get(i)?.values??[]).map(o)}let a=i=>({label:i.name,detail:i.type,info:i.description});return e.inputs?e.inputs.map(i=>({...a(i),apply:`${i.
name}: `})):[...(e.type?.fields??[]).map(a),{label:"__typename",detail:"String!"}]}function qs(e,t,n){let r=t-/[\p{L}\p{N}_]*$/u.exec(e.slice(0,t))[0].length,s=/^[\p{L}\p{N}_]*/u.
exec(e.slice(r))[0],o=Ms(e.slice(0,r),n).frames.at(-1),a=(o?.type?.fields??o?.inputs)?.find(i=>i.name===s);if(a)return{from:r,to:r+s.length,text:[`${a.name}: ${a.
type}`,a.description].filter(Boolean).join(`
`)}}import{effect as Va,h as Is,useEffect as _n,useRef as Gn}from"../lib/preact.js";function Vt(e){let t=Gn(null),n=Gn(void 0),r=Gn(e);r.current=e;let{text:s,marks:o,
counts:a}=e;return _n(()=>{let i=!0,l=()=>{};return import("./editor.js").then(({createEditor:c})=>{if(!i||!t.current)return;let d=t.current.querySelector(
"textarea"),u=document.activeElement===d;n.current=c(t.current,{...r.current,text:s.value,onChange:g=>r.current.onChange(g),onRun:()=>r.current.onRun(),suggest:(g,b)=>r.
current.suggest(g,b),explain:(g,b)=>r.current.explain(g,b)}),n.current.setMarks(r.current.marks),u&&n.current.select(d.selectionStart,d.selectionEnd),l=Va(()=>n.
current.setText(s.value)),r.current.onReady?.(n.current)}),()=>{i=!1,l()}},[]),_n(()=>n.current?.setMarks(o),[o]),_n(()=>n.current?.setCounts(a),[a]),Is("div",{
class:"editor",ref:t},Is("textarea",{"aria-label":e.label,value:s.value,onInput:i=>e.onChange(i.currentTarget.value),onKeyDown:i=>i.key==="Enter"&&(i.ctrlKey||i.
metaKey)&&e.onRun()}))}import{h as ge,useMemo as Ds,useState as Ha}from"../lib/preact.js";function Ht(e){return Array.isArray(e)?e.map(Ht):typeof e!="object"||e===null?e:Object.fromEntries(Object.entries(e).flatMap(([t,n])=>t==="uid"?[]:[[t,Ht(n)]]))}
function As(e,t){let n=[],r=(s,o,a,i,l)=>{let c={path:a,depth:i,key:o,foldable:!1,folded:!1};if(typeof s!="object"||s===null){n.push({...c,text:JSON.stringify(s)+
l,kind:typeof s=="string"?"string":"number"});return}let d=Array.isArray(s),u=d?s.map(f=>["",f]):Object.entries(s),[g,b]=d?"[]":"{}",E=t.has(a);if(u.length===0||
E){n.push({...c,text:`${g}${E?` ${u.length} `:""}${b}${l}`,kind:"mark",foldable:E,folded:E});return}n.push({...c,text:g,kind:"mark",foldable:!0}),u.forEach(([f,
O],p)=>r(O,f,`${a}/${d?p:f}`,i+1,p<u.length-1?",":"")),n.push({...c,path:`${a}/`,key:"",text:b+l,kind:"mark"})};return r(e,"","",0,""),n}function Kt({data:e,withUids:t}){let[n,r]=Ha(new Set),s=Ds(()=>t?e:Ht(e),[e,t]),o=Ds(()=>As(s,n),[s,n]),a=i=>{let l=new Set(n);l.delete(i)||l.add(i),r(l)};return ge(
"div",{class:"view"},ge("div",{class:"tools"},ge("span",{class:"dim"},o.length.toLocaleString("en")," lines"),ge("span",{class:"fill"}),ge("button",{onClick:()=>navigator.
clipboard.writeText(JSON.stringify(s,null,2))},"Copy")),ge(Ye,{label:"JSON",role:"group",count:o.length,height:20,render:i=>{let l=o[i];return ge("div",{class:"\
json",key:i,style:{paddingLeft:`${24+l.depth*16}px`}},l.foldable&&ge("button",{"aria-expanded":!l.folded,"aria-label":`${l.folded?"Unfold":"Fold"} ${l.key||"val\
ue"}`,onClick:()=>a(l.path)},l.folded?"\u25B8":"\u25BE"),l.key&&ge("span",{class:"key"},'"',l.key,'": '),ge("span",{class:l.kind},l.text))}}))}import{signal as Ka}from"../lib/preact.js";var be=Ka(void 0),Ua=`{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    name kind description enumValues { name } possibleTypes { name }
    fields { name description type { ...T } args { name description type { ...T } } }
    inputFields { name description type { ...T } }
  }
} }
fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }`;async function Wn(){if(await Qn()===""){be.value=null;return}
let{data:e}=await Bn(Ua),{__schema:t}=e;be.value={types:new Map(t.types.map(n=>[n.name,Ya(n)])),roots:{query:t.queryType.name,mutation:t.mutationType?.name,subscription:t.
subscriptionType?.name}}}function Ya(e){let t=n=>({name:n.name,description:n.description,type:zn(n.type)});return{name:e.name,kind:e.kind,description:e.description,
fields:[...e.fields??[],...e.inputFields??[]].map(n=>({...t(n),args:(n.args??[]).map(t)})),values:(e.enumValues??[]).map(n=>n.name),possible:(e.possibleTypes??[]).
map(n=>n.name)}}function zn(e){return e.kind==="NON_NULL"?`${zn(e.ofType)}!`:e.kind==="LIST"?`[${zn(e.ofType)}]`:e.name}async function Bn(e,t={}){let n=performance.
now(),r=JSON.stringify({query:e,variables:t}),s=await T("/graphql",{body:r,type:"application/json",keepData:!0});return{data:s.data,errors:s.errors??[],milliseconds:performance.
now()-n}}async function Qn(){let e=JSON.stringify({query:"{ getGQLSchema { schema } }"}),{data:t}=await T("/admin",{body:e,type:"application/json"});return t.getGQLSchema?.
schema??""}async function Fs(e){if(e.trim()==="")throw new z("The schema is empty.");await T("/admin/schema",{body:e}),await Wn()}var Bs="dragg.graphql",Qs=JSON.parse(localStorage.getItem(Bs)??"{}"),Fe=bt(Qs.text??""),Ut=bt(Qs.variables??""),Za=["Result","Types","Schema"],Yt=bt("Result"),Jn=bt(
"Query"),_e=bt({}),Gs=()=>localStorage.setItem(Bs,JSON.stringify({text:Fe.value,variables:Ut.value}));async function zs(){Yt.value="Result";try{_e.value={answer:await Bn(
Fe.value,JSON.parse(Ut.value.trim()||"{}"))}}catch(e){_e.value={error:e,text:Fe.value}}}function Xa(){let{error:e,text:t=""}=_e.value;if(!(e instanceof z)||e.line===
0||t!==Fe.value)return[];let n=t.split(`
`).slice(0,e.line-1).join(`
`).length+Math.min(e.line-1,1)+e.column-1,r=/^[\p{L}\p{N}_]+/u.exec(t.slice(n))?.[0]??" ";return[{from:n,to:n+r.length,severity:"error",message:e.message}]}function Js(){
let[e,t]=Vn("");Ws(()=>{Wn().catch(a=>t(a.message))},[]);let n=be.value===null?"Schema":Yt.value,r=_s(()=>new Map,[]),s=_s(Xa,[_e.value,Fe.value]),o=a=>(i,l)=>be.
value?a(i,l,be.value):void 0;return v("main",{class:"query"},v("h1",{class:"hidden"},"GraphQL"),v("section",{class:"panel","aria-label":"Operation"},v(Vt,{text:Fe,
label:"GraphQL",marks:s,counts:r,onChange:a=>(Fe.value=a,Gs()),onRun:()=>{zs()},suggest:o(js),explain:o(qs)}),v("div",{class:"parameters"},v("textarea",{class:"\
mono","aria-label":"Variables",placeholder:'Variables, such as {"name": "Aurora"}',rows:3,value:Ut.value,spellcheck:!1,onInput:a=>(Ut.value=a.currentTarget.value,
Gs())})),v("div",{class:"bar"},v("button",{class:"run",disabled:!be.value,onClick:()=>{zs()}},"Run ",v("kbd",null,"Ctrl \u21B5")))),v("section",{class:"panel","\
aria-label":"Result"},v("div",{class:"head wrap"},v("div",{class:"views",role:"tablist","aria-label":"View"},Za.map(a=>v("button",{role:"tab","aria-selected":n===
a,disabled:!be.value&&a!=="Schema",onClick:()=>Yt.value=a},a))),v("span",{class:"fill"}),n==="Result"&&_e.value.answer&&v("p",{class:"summary",role:"status"},"i\
n ",v("b",null,_e.value.answer.milliseconds.toFixed(1)," ms"))),e&&v("p",{class:"notice error",role:"alert"},e),v("div",{class:"result"},n==="Result"&&v(ei,null),
n==="Types"&&be.value&&v(ti,{api:be.value}),n==="Schema"&&v(ni,null))))}function ei(){let{answer:e,error:t}=_e.value,n=t?[t.message]:(e?.errors??[]).map(r=>r.message);
return!e&&!t?v("div",{class:"empty"},v("h2",null,"Ask the GraphQL API"),v("p",{class:"dim"},"Write an operation. Ctrl Space suggests what can follow, and Types \
describes everything.")):v("div",{class:"view"},n.map(r=>v("p",{class:"notice error",role:"alert"},r)),e&&v(Kt,{data:e.data,withUids:!0}))}function ti({api:e}){
let t=e.types.get(Jn.value)??e.types.get(e.roots.query),n=[...e.types.keys()].filter(s=>!s.startsWith("__")).sort(),r=s=>v("button",{class:"mono",onClick:()=>Jn.
value=Jt(s)},s);return v("div",{class:"view"},v("div",{class:"tools"},v("label",{class:"row"},"Type",v("select",{value:t.name,onChange:s=>Jn.value=s.currentTarget.
value},n.map(s=>v("option",null,s)))),v("span",{class:"dim"},t.description)),v("div",{class:"scroll",tabIndex:0,role:"group","aria-label":`Type ${t.name}`},v("t\
able",{class:"list"},v("tbody",null,t.fields.map(s=>v("tr",null,v("td",null,v("code",null,s.name),s.args.map(o=>v("div",{class:"small"},o.name,": ",r(o.type)))),
v("td",null,r(s.type)),v("td",{class:"dim"},s.description))),[...t.values,...t.fields.length===0?t.possible:[]].map(s=>v("tr",null,v("td",null,e.types.has(s)?r(
s):v("code",null,s))))))))}function ni(){let[e,t]=Vn(""),[n,r]=Vn({message:""});return Ws(()=>{Qn().then(o=>t(a=>a||o),o=>r({message:o.message,failed:!0}))},[]),
v("div",{class:"view form"},v("p",{class:"dim"},"The API is generated from these types. Existing data stays as it is."),v("textarea",{class:"mono fill","aria-la\
bel":"GraphQL schema",placeholder:`type Boat {
  name: String! @id
  built: Int @search
}`,value:e,spellcheck:!1,onInput:o=>t(o.currentTarget.value)}),v("div",{class:"row"},v("button",{class:"run",onClick:()=>{Yt.value="Schema",Fs(e).then(()=>r({message:"\
The API has this schema now."}),o=>r({message:o.message,failed:!0}))}},"Apply"),v("p",{class:n.failed?"bad":"dim",role:"status"},n.message)))}import{h as Y,useState as oi}from"../lib/preact.js";import{useEffect as ri,useRef as si}from"../lib/preact.js";function Zt(){let e=si(null);return ri(()=>e.current?.focus(),[]),e}function Vs(){let e=Zt(),[t,n]=oi("");return Y("main",null,Y("form",{class:"panel login",onSubmit:s=>{s.preventDefault();let o=new FormData(s.currentTarget),a=i=>String(
o.get(i)??"");gr(a("user"),a("password"),Number(a("namespace"))).catch(i=>n(i.message))}},Y("h1",null,"Log in"),Y("label",null,"User ",Y("input",{name:"user",autocomplete:"\
username",required:!0,ref:e})),Y("label",null,"Password ",Y("input",{name:"password",type:"password",autocomplete:"current-password",required:!0})),Y("details",
null,Y("summary",null,"Namespace"),Y("label",null,"Number ",Y("input",{name:"namespace",inputMode:"numeric",value:"0"}))),t&&Y("p",{class:"bad",role:"alert"},t),
Y("button",{class:"run"},"Log in"),Y("p",{class:"small dim"},"Your queries stay in this browser. The login ends with this tab.")))}import{h as sn}from"../lib/preact.js";import{computed as Si,h as G,useMemo as Yn,useState as Ti}from"../lib/preact.js";var Xt=(e,t=0)=>e.flatMap(n=>[{step:n,depth:t},...Xt(n.steps??[],t+1)]);function Hs(e,t){let n=new Map,r=(o,a)=>{let i=a?.flatMap(g=>g[o.name]??[]),l=i&&(i.length>
0||o.filter)?i.length:o.cost?.rows,{line:c=0,column:d=0}=o,u=n.get(c);if(l===void 0||c===0)return s(o,i);!u||d<u.column?n.set(c,{column:d,count:l}):u?.column===
d&&(u.count+=l),s(o,i)},s=(o,a)=>{let i=a?.filter(l=>typeof l=="object"&&l!==null);for(let l of o.steps??[])r(l,i?.length?i:void 0)};for(let o of e)r(o,[t]);return new Map(
[...n].map(([o,{count:a}])=>[o,a]))}var Ks=e=>Xt(e).find(({step:t})=>t.cost?.rows===0)?.step;function Us(e,t){let n=new Map(t.predicates.map(s=>[s.predicate,s])),{tokens:r}=fe(e);return r.flatMap((s,o)=>{let a=$t(s.text);if(s.role!=="predicate"||a===""||
a.startsWith("dgraph."))return[];let i={from:s.from,to:s.to,severity:"warning"},l=n.get(a);if(!l){let u=ai(a,[...n.keys()]);return[{...i,message:`The schema has\
 no predicate ${a}.${u?` Did you mean ${u}?`:""}`}]}let d=s.place==="arguments"&&r[o-1]?.text==="("&&r[o-3]?.text===":"&&r[o-4]?.text==="func"?kt(r[o-2].text.toLowerCase(),
l.tokenizer??[]):void 0;return d?[{...i,message:`${r[o-2].text} at the root needs an index on ${a}: ${d.slice(0,4).join(", ")}.`}]:[]})}function ai(e,t){let n=t.
map(r=>[ii(e.toLowerCase(),r.toLowerCase()),r]).sort((r,s)=>r[0]-s[0])[0];return n&&n[0]<=2?n[1]:void 0}function ii(e,t){if(Math.abs(e.length-t.length)>2)return 3;
let n=Array.from({length:t.length+1},(r,s)=>s);for(let r=1;r<=e.length;r++){let s=[r];for(let o=1;o<=t.length;o++)s.push(Math.min(s[o-1]+1,n[o]+1,n[o-1]+ +(e[r-
1]!==t[o-1])));n=s}return n[t.length]}import{h as te,useState as Ys}from"../lib/preact.js";function Zs({current:e,open:t}){let[n,r]=Ys(!1),[s,o]=Ys(""),a=ae.value,i=a.filter(l=>(!n||l.saved)&&l.text.toLowerCase().includes(s.toLowerCase()));return a.length===
0?null:te("section",{class:"history","aria-label":"History"},te("div",{class:"row"},te("button",{"aria-pressed":!n,onClick:()=>r(!1)},"History"),te("button",{"a\
ria-pressed":n,onClick:()=>r(!0)},"Saved"),te("span",{class:"fill"}),n&&i.length>0&&te("button",{onClick:()=>li(i)},"Export"),te("input",{type:"search","aria-la\
bel":"Search the history",placeholder:"Search",value:s,onInput:l=>o(l.currentTarget.value)})),te("ol",null,i.slice(0,100).map(l=>te("li",{class:l.text===e?"on":
""},te("button",{class:"cut",title:l.text,onClick:()=>t(l)},ye(l.text)),te("span",{class:l.error?"bad":"dim"},l.error?/line \d+/.exec(l.error)?.[0]??"failed":l.
milliseconds!==void 0&&`${l.milliseconds.toFixed(1)} ms`),l.saved&&te("button",{"aria-label":`Remove ${ye(l.text)} from the saved queries`,onClick:()=>{Ot(l.text,
l.values,!1)}},"\u2605"))),i.length===0&&te("li",{class:"dim"},n?"Save keeps the query of the current tab here.":"Nothing found")))}function li(e){let t=e.map(n=>n.
text.trimStart().startsWith("#")?n.text:`# ${ye(n.text)}
${n.text}`).join(`

`);Ze(e.length===1?`${ye(e[0].text).replace(/\W+/g,"-")}.dql`:"queries.dql",t)}import{computed as oo,h as w,signal as gi,useMemo as bi}from"../lib/preact.js";import{h as M}from"../lib/preact.js";function Xs({plan:e,goToLine:t}){let n=Xt(e),r=Math.max(0,...n.map(({step:o})=>o.cost?.time_ns??0)),s=r>0;return M("div",{class:"plan",tabIndex:0,role:"region",
"aria-label":"Plan"},M("table",null,M("thead",null,M("tr",null,M("th",null,"Step"),M("th",null,"Operation"),s&&M("th",null,"Time"),s&&M("th",{class:"number"},"R\
ows"),s&&M("th",{class:"number"},"Lists read"),s&&M("th",{class:"number"},"Rounds"))),M("tbody",null,n.map(({step:o,depth:a})=>{let{cost:i}=o,l=i?.time_ns===r&&
s;return M("tr",{class:l?"slowest":""},M("td",{style:{paddingLeft:`${12+a*16}px`}},o.line?M("button",{class:"mono",onClick:()=>t(o.line)},o.name):M("code",null,
o.name)),M("td",null,o.operation,o.filter&&M("span",{class:"dim"}," filter ",o.filter),o.after?.length?M("span",{class:"dim"}," after ",o.after.join(", ")):null,
o.notes?.map(c=>M("div",{class:"dim"},c))),i&&M("td",{class:"time"},M("i",{style:{width:`${Math.max(2,60*i.time_ns/r)}px`}}),(i.time_ns/1e6).toFixed(2)," ms",l&&
M("b",null," slowest")),i&&M("td",{class:"number"},i.rows.toLocaleString("en")),i&&M("td",{class:"number"},i.lists.toLocaleString("en")),i&&M("td",{class:"numbe\
r"},i.rounds))}))))}import{h as J,useEffect as eo,useMemo as to,useState as ci}from"../lib/preact.js";var Pe=1e3,en=5e3,Hn=2e4;function no({result:e}){let t=to(()=>It(e.data,oe),[e]),[n,r]=ci(Pe);return eo(()=>r(Pe),[e]),t.nodes.size===0?J("div",{class:"empty"},
J("h2",null,"No graph"),J("p",{class:"dim"},"The result contains no nodes. The table and JSON show its values.")):t.nodes.size>Pe&&n===Pe?J(di,{graph:t,draw:r}):
J(ui,{graph:t,limit:Math.min(n,en)})}function di({graph:e,draw:t}){let n=e.nodes.size<=en&&e.edges.size<=Hn;return J("div",{class:"empty"},J("h2",null,e.nodes.size.
toLocaleString("en")," nodes and ",e.edges.size.toLocaleString("en")," edges"),J("p",{class:"dim"},At(e).slice(0,8).map(([r,s])=>`${s.toLocaleString("en")} ${r}`).
join(", ")),J("div",{class:"row"},J("button",{class:"framed",onClick:()=>t(Pe+1)},"Draw the ",Pe.toLocaleString("en")," with the most edges"),J("button",{class:"\
framed",onClick:()=>t(en)},n?"Draw all":`Draw ${en.toLocaleString("en")}`)))}function ui({graph:e,limit:t}){let n=to(()=>{let o=e.nodes.size<=t&&e.edges.size<=Hn;
return new nt(o?e:as(e,t===Pe+1?Pe:t,Hn))},[e,t]);eo(()=>{n.complete().catch(()=>{})},[n]);let r=n.graph.value,s=e.nodes.size-r.nodes.size;return J("div",{class:"\
view"},s>0&&J("p",{class:"notice dim"},"A sample: ",s.toLocaleString("en")," nodes with fewer edges are not drawn."),n.notice.value&&J("p",{class:"notice",role:"\
status"},n.notice.value),J(zt,{graph:r,selected:n.selected.value,select:(o,a)=>{a?n.expand(o):n.select(o)},expand:o=>{n.expand(o)},hide:o=>n.hide(o),panel:J(Wt,
{exploration:n})}))}import{h as H,useMemo as tn,useState as Kn}from"../lib/preact.js";function ro({data:e,withUids:t}){let n=tn(()=>Nn(e),[e]),[r,s]=Kn(),[o,a]=Kn({column:-1,descending:!1}),[i,l]=Kn(""),c=(r&&n.find(f=>f.join()===r.join()))??ts(e),
d=tn(()=>rs(e,c,t,oe),[e,c.join(),t]),u=tn(()=>{let f=i?d.rows.filter(O=>O.some(p=>B(p).toLowerCase().includes(i.toLowerCase()))):d.rows;return{columns:d.columns,
rows:o.column<0?f:ss(f,o.column,o.descending)}},[d,o,i]),g=tn(()=>({gridTemplateColumns:`${d.columns.map((f,O)=>pi(f.name,d.rows,O)).join(" ")} 1fr`}),[d]),b=f=>a(
o.column===f?{column:o.descending?-1:f,descending:!0}:{column:f,descending:!1}),E=H("div",{role:"row",class:"header",style:g},u.columns.map((f,O)=>{let p=o.column===
O?o.descending?"descending":"ascending":void 0;return H("div",{role:"columnheader",class:f.isNumber?"number":"","aria-sort":p},H("button",{onClick:()=>b(O)},f.name,
p&&(o.descending?" \u2193":" \u2191")))}));return H("div",{class:"view"},H("div",{class:"tools"},n.length>1&&H("select",{"aria-label":"List",value:c.join(`
`),onChange:f=>s(f.currentTarget.value.split(`
`))},n.map(f=>H("option",{value:f.join(`
`)},f.join(" \u203A ")))),H("input",{type:"search","aria-label":"Filter rows",placeholder:"Filter",value:i,onInput:f=>l(f.currentTarget.value)}),H("span",{class:"\
dim"},u.rows.length.toLocaleString("en")," rows"),H("span",{class:"fill"}),H("button",{onClick:()=>navigator.clipboard.writeText(Cn(u))},"Copy"),H("button",{onClick:()=>Ze(
`${c.join("-")}.csv`,`\uFEFF${Cn(u)}`,"text/csv")},"CSV")),H(Ye,{label:c.join(" \u203A "),count:u.rows.length,height:29,header:E,render:f=>H("div",{role:"row",key:f,
"aria-rowindex":f+1,style:g},u.rows[f].map((O,p)=>H("div",{role:"cell",class:u.columns[p].isNumber?"number":"",title:B(O).length>40?B(O):void 0},B(O))))}))}function pi(e,t,n){
let r=t.slice(0,200).reduce((s,o)=>Math.max(s,B(o[n]).length),e.length+2);return`${Math.min(360,Math.max(64,24+r*7.2))}px`}import{h as Un,useEffect as mi,useState as fi}from"../lib/preact.js";function so({started:e,cancel:t}){let[n,r]=fi(Date.now());mi(()=>{let o=setInterval(()=>r(Date.
now()),200);return()=>clearInterval(o)},[]);let s=(n-e)/1e3;return s<.2?null:Un("div",{class:"notice",role:"status"},Un("p",{class:"dim"},"Running",s>=2?` for ${Math.
floor(s)} s`:"","\u2026"),t&&s>=2&&Un("button",{class:"framed",onClick:t},"Cancel"))}var vi=["Graph","Table","JSON","Plan"],nn=gi(void 0),ao=oo(()=>It(X.value.result?.data??{},oe)),vt=oo(()=>nn.value??(ao.value.edges.size>0||!X.value.result?"Gra\
ph":"Table"));function io(){let e=X.value,{result:t,error:n,started:r,pending:s,message:o,plan:a}=e,i=vt.value==="Plan"?a!==void 0:t!==void 0;return w("section",
{class:"panel","aria-label":"Result"},w("div",{class:"head wrap"},w("div",{class:"views",role:"tablist","aria-label":"View"},vi.map(l=>w("button",{role:"tab","a\
ria-selected":vt.value===l,onClick:()=>nn.value=l},l))),w("span",{class:"fill"}),t&&w(yi,{result:t})),r&&w(so,{started:r,cancel:Ps}),n&&w(hi,{error:n,text:e.text}),
s&&w(wi,{change:s}),o&&w("p",{class:"notice",role:"status"},o),w("div",{class:`result ${n?"stale":""}`},i?w(xi,{run:e}):!r&&!n&&!s&&!o&&w($i,null)))}function yi({
result:e}){let t=ao.value;return w("p",{class:"summary",role:"status"},t.nodes.size>0&&w("span",null,w("b",null,t.nodes.size.toLocaleString("en"))," nodes, ",w(
"b",null,t.edges.size.toLocaleString("en"))," edges"," "),"in ",w("b",null,e.milliseconds.toFixed(1)," ms"))}function hi({error:e,text:t}){let n=e instanceof z?
e.line:0,r=e instanceof z&&e.class==="exhausted",s=()=>{navigator.clipboard.writeText(`${e.message}

${t}

${navigator.userAgent}`)};return w("div",{class:"notice error",role:"alert"},w("p",null,e.message,r&&`
Request less: add (first: 100) to the edge with the most results.`),n>0&&w("button",{onClick:()=>rn(n)},"Go to line ",n),w("button",{onClick:s},"Copy report"))}
function wi({change:e}){let t=Object.keys(e.uids).length;return w("div",{class:"notice",role:"status"},w("p",null,"This changes ",w("b",null,e.edges.toLocaleString(
"en"))," ",e.edges===1?"value or edge":"values and edges",e.predicates.length>0&&` of ${e.predicates.join(", ")}`,t>0&&`, and adds ${t} ${t===1?"node":"nodes"}`,
". Nothing is saved yet."),w("button",{class:"run",onClick:()=>{Dn(!0)}},"Change data"),w("button",{onClick:()=>{Dn(!1)}},"Discard"))}function xi({run:e}){let t=bi(
()=>fe(e.text).tokens.some(s=>s.text==="uid"&&s.place==="body"&&s.role==="keyword"),[e.text]);if(vt.value==="Plan")return w(Xs,{plan:e.plan,goToLine:rn});let{data:n,
plan:r}=e.result;return vt.value==="JSON"?w(Kt,{data:n,withUids:t}):Object.values(n).every(s=>s.length===0)?w(ki,{result:e.result}):vt.value==="Graph"?w(no,{result:e.
result,key:r}):w(ro,{data:n,withUids:t})}function ki({result:e}){let t=Ks(e.plan),{unknownPredicates:n}=e;return w("div",{class:"empty"},w("h2",null,"Nothing fo\
und"),n.length>0&&w("p",null,"No predicate has the name ",n.join(", "),"."),t&&w("p",{class:"dim"},w("code",null,t.name)," is the first step without a result: ",
t.operation,t.filter&&`, filter ${t.filter}`,"."),t?.line&&w("button",{class:"framed",onClick:()=>rn(t.line)},"Go to line ",t.line))}function $i(){let e=Cr(C.value);
if(!$e.value)return null;let t=n=>{ee(n),xe()};return w("div",{class:"empty"},w("h2",null,e.length>0?"Ask the database":"The database is empty"),w("p",{class:"d\
im"},e.length>0?"Write a query, or begin with one of these.":"Import a file in Data, write a mutation, or take the tour with an example."),e.map(({title:n,text:r})=>w(
"button",{class:"framed",onClick:()=>t(r)},n)),(e.length===0||K.value.has("director.film"))&&w("a",{class:"button",href:"#tour"},"Take the tour, five minutes"))}var Ni=Si(()=>Q.value.text),lo;function rn(e){let t=Q.value.text.split(`
`),n=t.slice(0,e-1).reduce((s,o)=>s+o.length+1,0),r=/^\s*/.exec(t[e-1]??"")[0].length;lo?.select(n+r,n+(t[e-1]?.length??0))}function co(){let e=Q.value,{error:t,
text:n,result:r}=X.value,s=it(e.text),o=n===e.text,a=Yn(()=>{let c=$e.value&&!s?Us(e.text,C.value):[];return t instanceof z&&o?[...c,...Ei(t,n)]:c},[t,e.text,C.
value]),i=Yn(()=>o&&r&&!t?Hs(r.plan,r.data):new Map,[r,o,t]);return G("section",{class:"panel","aria-label":"Query"},G(Vt,{text:Ni,label:"DQL",marks:a,counts:i,
onChange:c=>Qt({text:c}),onRun:()=>{xe()},suggest:(c,d)=>cr(c,d,C.value),explain:(c,d)=>pr(c,d,C.value),onReady:c=>lo=c}),G(Ci,null),G("div",{class:"bar"},G("bu\
tton",{class:"run",onClick:()=>{xe()}},s?"Preview":"Run"," ",G("kbd",null,"Ctrl \u21B5")),!s&&G("button",{onClick:()=>{nn.value="Plan",xe(!0)}},"Explain"),G("sp\
an",{class:"fill"}),G(Pi,null),G(Oi,null)),G(Zs,{current:e.text,open:c=>ee(c.text,c.values)}))}function Ci(){let{text:e,values:t}=Q.value,n=Yn(()=>St(e),[e]);return G(
"div",{class:"parameters"},n.map(({name:r,type:s,initial:o,required:a})=>G("label",{key:r},G("code",null,r),G("input",{value:t[r]??"",placeholder:o,required:a,spellcheck:!1,
inputMode:s==="int"||s==="float"?"decimal":void 0,onInput:i=>Qt({values:{...Q.value.values,[r]:i.currentTarget.value}}),onKeyDown:i=>i.key==="Enter"&&void xe()}),
G("span",{class:"small dim"},s))))}function Pi(){let{text:e,values:t}=Q.value,n=ae.value.some(r=>r.text===e&&r.saved);return G("button",{disabled:e.trim()==="",
"aria-pressed":n,onClick:()=>{Ot(e,t,!n)}},n?"Saved \u2605":"Save")}function Oi(){let[e,t]=Ti(""),n=Os(Q.value);return G("button",{onClick:()=>{navigator.clipboard.
writeText(n).then(()=>t(n))}},e===n?"Copied":"Copy link")}function Ei(e,t){if(e.line===0)return[];let r=t.split(`
`).slice(0,e.line-1).reduce((a,i)=>a+i.length+1,0),s=Math.max(0,Math.min(r+Math.max(0,e.column-1),t.length-1)),o=fe(t).tokens.find(a=>a.from<=s&&s<a.to);return[
{from:o?.from??s,to:o?.to??s+1,severity:"error",message:e.message}]}function uo(){return sn("main",{class:"query"},sn("h1",{class:"hidden"},"Query"),sn(co,null),sn(io,null))}import{h as x,signal as Ii,useEffect as xo,useMemo as Ai,useState as nr}from"../lib/preact.js";var po=["string","int","float","bigfloat","bool","datetime","geo","password","float32vector","default","uid"];function mo(e){let t=["exact","hash","term","fullt\
ext","search","trigram","ngram","sha256"];return{string:t,default:t,datetime:["year","month","day","hour"]}[e]??(["int","float","bigfloat","bool","geo"].includes(
e)?[e]:[])}var Zn=e=>/^[\w.-]+$/.test(e)?e:`<${e}>`;function Xn(e){let t=[e.tokenizer?.length?`@index(${e.tokenizer.join(", ")})`:"",e.reverse&&"@reverse",e.count&&
"@count",e.lang&&"@lang",e.unique?"@unique":e.upsert&&"@upsert",e.no_conflict&&"@noconflict"].filter(Boolean);return`${Zn(e.predicate)}: ${e.list?`[${e.type}]`:
e.type} ${t.map(n=>`${n} `).join("")}.`}var fo=e=>`type ${Zn(e.name)} {
${e.fields.map(t=>`  ${Zn(t.name)}
`).join("")}}`;import{h as N,useEffect as ho,useRef as Li,useState as yt}from"../lib/preact.js";import{signal as Ri}from"../lib/preact.js";async function go(e,t){return(await T("/alter?dryRun=true",{type:"application/dql",body:e,signal:t})).data}async function bo(e){await T("/alter?runInBackground=\
true",{type:"application/dql",body:e}),await ie(),tr()}async function vo(e,t){await T("/alter",{type:"application/json",body:JSON.stringify(e==="dropAttr"?{dropAttr:t}:
{dropOp:"TYPE",dropValue:t})}),await ie()}var er=Ri(new Map);async function tr(){for(;;){let[e]=await T("/health").catch(()=>[]),t=new Map((e?.indexing??[]).map(
n=>[n,0]));for(let n of e?.builds??[])t.set(n.predicate,n.done);if(er.value=t,t.size===0)return;await new Promise(n=>setTimeout(n,500))}}async function yo(e){let t=new Map;
for(let n=0;n<e.length;n+=50){let r=e.slice(n,n+50),s=r.map((a,i)=>`p${i}(func: has(${R(a.predicate)}${a.lang?"@.":""})) { count(uid) }`),o=await se(`{ ${s.join(
`
`)} }`,{timeout:"2s"}).catch(()=>{});o&&r.forEach((a,i)=>t.set(a.predicate,Number(o.data[`p${i}`]?.[0]?.count??0)))}return t}function wo({edited:e,close:t}){let[n,r]=yt("predicate"in e?e.predicate:void 0),s="text"in e?e.text:Xn(e.predicate),[o,a]=yt(s),[i,l]=yt(),[c,d]=yt(""),u="predi\
cate"in e&&e.isNew,g="title"in e?e.title:u?"New predicate":`Change ${e.predicate.predicate}`,b="predicate"in e&&!u?Ne(Sn,e.predicate.predicate):Ne(Sn);ho(()=>{if(l(
void 0),d(""),!b||o===s||n?.predicate==="")return;let h=new AbortController,S=setTimeout(()=>{go(o,h.signal).then(ke=>{l(ke),U.value={kind:"previewed",subject:o}},
ke=>!h.signal.aborted&&d(ke.message))},150);return()=>{clearTimeout(S),h.abort()}},[o]);let E=h=>{let S={...n,...h};h.type&&Object.assign(S,{tokenizer:[],lang:S.
lang&&S.type==="string",reverse:S.reverse&&S.type==="uid",list:S.list&&S.type!=="bool"&&S.type!=="password"}),r(S),a(Xn(S))},f=()=>{bo(o).then(()=>t(e),h=>d(h.message))},
O=Li(null);ho(()=>O.current?.scrollIntoView({block:"nearest"}),[]);let p=i?.predicates.find(h=>h.refusal);return N("section",{class:"panel change",ref:O,"aria-l\
abel":g},N("div",{class:"head"},N("h2",null,g),N("span",{class:"fill"}),!u&&b&&N(qi,{edited:e,close:()=>t(e),fail:d}),N("button",{"aria-label":"Close",onClick:()=>t(
e)},"\xD7")),N("div",{class:"form"},n&&N(ji,{predicate:n,isNew:u,change:E}),N("textarea",{class:"mono","aria-label":"Schema text",rows:n?1:8,value:o,spellcheck:!1,
onInput:h=>{a(h.currentTarget.value),r(void 0)}}),N("div",{class:"row wrap",role:"status"},c&&N("p",{class:"bad"},c),p&&N("p",{class:"bad"},p.refusal," ",p.node&&
N("a",{href:`#explore?node=${p.node}`},"Show the node")),!b&&N("p",{class:"dim"},"You may read this definition, but not change it."),i&&!p&&N("p",{class:"dim"},
Mi(i))),N("div",{class:"row"},N("button",{class:"run",disabled:!i||p!==void 0||!b,onClick:f},"Apply"),N("button",{onClick:()=>{navigator.clipboard.writeText(o)}},
"Copy text"))))}function Mi({predicates:e,types:t,seconds:n}){let r=e.reduce((o,a)=>o+a.values,0);if(e.length===0&&t.length===0)return"This changes nothing.";let s=e.
flatMap(o=>o.builds??[]);return r===0?"This takes effect immediately.":`Reads ${r.toLocaleString("en")} values${s.length>0?` to build ${s.join(", ")}`:""}, in ${Rt(
n)}. Queries and changes continue.`}function ji({predicate:e,isNew:t,change:n}){let r=Zt(),s=mo(e.type),o=e.tokenizer??[],a=c=>e.type==="datetime"?[]:o.filter(d=>d!==
c),i=c=>n({tokenizer:o.includes(c)?a(c):[...a(c),c]}),l=(c,d)=>N("label",{class:"row"},N("input",{type:"checkbox",checked:!!e[c],onChange:()=>n({[c]:!e[c]})}),d);
return N("div",{class:"row wrap choices-row"},t&&N("label",{class:"row"},"Name ",N("input",{class:"mono",ref:r,value:e.predicate,onInput:c=>n({predicate:c.currentTarget.
value})})),N("label",{class:"row"},"Type"," ",N("select",{value:e.type,onChange:c=>n({type:c.currentTarget.value})},po.map(c=>N("option",null,c)))),!["bool","pa\
ssword"].includes(e.type)&&l("list","list"),e.type==="string"&&!e.list&&l("lang","languages"),e.type==="uid"?[l("reverse","reverse"),l("count","count")]:null,s.
length>0&&N("fieldset",{class:"row wrap"},N("legend",null,"Index"),s.map(c=>N("label",{class:"row"},N("input",{type:"checkbox",checked:o.includes(c),onChange:()=>i(
c)}),c))),o.length>0&&l("unique","unique"))}function qi({edited:e,close:t,fail:n}){let[r,s]=yt(),o="predicate"in e?e.predicate.predicate:/^type <?([^>\s{]+)/.exec(
e.text)?.[1]??"",a="text"in e;if(o===""||"title"in e&&e.title==="New type")return null;if(r===void 0)return N("button",{class:"danger",onClick:()=>s("")},"Drop\u2026");
let i=()=>{vo(a?"dropType":"dropAttr",o).then(t,l=>n(l.message))};return N("span",{class:"row"},N("input",{"aria-label":`Type ${o} to delete it${a?"":" with all\
 its data"}`,placeholder:`Type ${o}`,value:r,onInput:l=>s(l.currentTarget.value)}),N("button",{class:"danger",disabled:r!==o,onClick:i},"Drop ",a?"the type":"it\
 with all data"))}var ne=Ii(void 0),Di={predicate:{predicate:"",type:"string"},isNew:!0},Fi=e=>{ne.value===e&&(ne.value=void 0)};function ko(){let[e,t]=nr(""),[n,r]=nr(new Map),[
s,o]=nr(new Map),{predicates:a,types:i}=C.value;xo(()=>{tr()},[]),xo(()=>{yo(a).then(r,()=>{}),$n().then(c=>o(new Map(c.map(d=>[d.predicate,d.bytes??0]))),()=>{})},
[a]);let l=Ai(()=>a.filter(c=>c.predicate.toLowerCase().includes(e.toLowerCase())),[a,e]);return x("main",{class:`schema ${ne.value?"editing":""}`},x("section",
{class:"panel","aria-label":"Predicates"},x("div",{class:"head"},x("h1",null,"Schema"),x("input",{type:"search","aria-label":"Find a predicate",placeholder:"Fin\
d a predicate",value:e,onInput:c=>t(c.currentTarget.value)}),x("span",{class:"dim"},a.length," predicates"),x("span",{class:"fill"}),x("button",{class:"framed",
onClick:()=>ne.value=Di},"New predicate")),x("div",{class:"scroll",tabIndex:0,role:"region","aria-label":"List of predicates"},x("table",{class:"list"},x("thead",
null,x("tr",null,x("th",null,"Predicate"),x("th",null,"Type"),x("th",null,"Index"),x("th",null,"Other"),x("th",{class:"number"},"Nodes"),x("th",{class:"number"},
"Size"))),x("tbody",null,l.map(c=>x(_i,{key:c.predicate,predicate:c,count:n.get(c.predicate),bytes:s.get(c.predicate)})))),a.length===0&&x("p",{class:"empty dim"},
"The database has no predicates yet. The first write defines them, or a new one here."))),x("section",{class:"panel types","aria-label":"Types"},x("div",{class:"\
head"},x("h2",null,"Types"),x("span",{class:"fill"}),x("button",{onClick:()=>ne.value={title:"New type",text:`type Name {
  
}`}},"New type")),x("ul",{class:"scroll"},i.map(c=>x("li",{key:c.name},x("button",{onClick:()=>ne.value={title:`Type ${c.name}`,text:fo(c)}},c.name),x("ul",null,
c.fields.map(d=>x("li",{class:"mono"},d.name))))),i.length===0&&x("li",{class:"dim"},"A type is a list of predicates. It gives nodes a colour, and expand(_all_)\
 its meaning."))),ne.value&&x(wo,{key:JSON.stringify(ne.value),edited:ne.value,close:Fi}))}function _i({predicate:e,count:t,bytes:n}){let r=er.value.get(e.predicate),
s=ne.value&&"predicate"in ne.value&&ne.value.predicate===e,o=[e.reverse&&"reverse",e.count&&"count",e.unique?"unique":e.upsert&&"upsert",e.no_conflict&&"noconfl\
ict"].filter(Boolean);return x("tr",{class:s?"on":""},x("td",null,x("button",{class:"mono",onClick:()=>ne.value={predicate:e,isNew:!1}},e.predicate)),x("td",null,
e.list?`[${e.type}]`:e.type,e.lang&&"@"),x("td",null,e.tokenizer?.join(" "),r!==void 0&&x("progress",{"aria-label":`Index of ${e.predicate}`,value:r})),x("td",{
class:"dim"},o.join(" ")),x("td",{class:"number"},t?.toLocaleString("en")),x("td",{class:"number"},n?ce(n):""))}import{h as re,useState as Bi}from"../lib/preact.js";async function $o(){await T("/v1/example",{method:"POST",type:"application/json",body:"{}"}),await ie()}import{computed as Gi,effect as zi,signal as Wi}from"../lib/preact.js";var on=e=>()=>{ee(e),q("query")},rr=e=>X.value.result?.data[e]??[],an=(e,t)=>U.value?.kind===e&&U.value.subject.includes(t),ve=[{title:"Ask",text:"A query names\
 the fields that you want. The result has the same shape.",action:{label:"Write a query",run:on(`# Who directed the most films?
{
  var(func: has(director.film)) { n as count(director.film) }
  prolific(func: uid(n), orderdesc: val(n), first: 3) {
    name@en
    films: val(n)
  }
}
`)},tasks:[{text:"Run it with Ctrl Enter, and open Table.",isDone:()=>rr("prolific").length>0},{text:"Change first: 3 to 5, and run it again.",isDone:()=>rr("pr\
olific").length>=5}]},{title:"See",text:"Edges lead from node to node. Nested braces follow them, and a tilde follows an edge backwards.",action:{label:"Write t\
he next query",run:on(`# What became of Kurosawa's films?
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
`)},tasks:[{text:"Run it, and open Graph.",isDone:()=>rr("kurosawa").length>0},{text:"Click on a node. Its panel shows everything about it.",isDone:()=>U.value?.
kind==="selected"}]},{title:"Walk",text:"You need no query to look around. Explore begins with one node, and each click adds neighbours.",action:{label:"Open Ex\
plore",run:()=>q("explore")},tasks:[{text:"Find \u201CJohn Sturges\u201D, and show his films: press E, or click on director.film.",isDone:()=>an("expanded","Joh\
n Sturges")},{text:"Which actors played for him and for Sergio Leone? Find \u201CSergio Leone\u201D, and ask how he is connected to John Sturges.",isDone:()=>an(
"connected","Sergio Leone")&&an("connected","John Sturges")}]},{title:"Change",text:"A change is written as facts: subject, predicate, object. This one adds you\
 as a critic with a rating for a film.",action:{label:"Write the change",run:on(`# Rate a film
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
 and find \u201CYou\u201D in the graph.",isDone:()=>an("selected","You")}]},{title:"Look inside",text:"The plan shows what a query costs, and which index it use\
s.",action:{label:"Write a search",run:on(`# Films with both words
{
  q(func: allofterms(name@en, "apollo men")) {
    name@en
    directed_by { name@en }
  }
}
`)},tasks:[{text:"Run it, and open Plan. The first step searches \u201Cby index\u201D.",isDone:()=>X.value.text.includes("allofterms")&&X.value.result!==void 0},
{text:"In Schema, choose name, and remove the index term. Do not apply it: without this index, the server would refuse the query.",isDone:()=>U.value?.kind==="p\
reviewed"&&U.value.subject.startsWith("name:")&&!U.value.subject.includes("term")}]}],So="dragg.tour",Ge=Wi(JSON.parse(localStorage.getItem(So)??"null")??{chapter:-1,
done:[]});Ge.subscribe(e=>localStorage.setItem(So,JSON.stringify(e)));var sr=Gi(()=>ve[Ge.value.chapter]);function ht(e){U.value=void 0,Ge.value={chapter:e<ve.length?
e:-1,done:[]}}zi(()=>{let e=sr.value,{chapter:t,done:n}=Ge.value,r=e?.tasks.map((s,o)=>n[o]===!0||(o===0||n[o-1]===!0)&&s.isDone())??[];r.some((s,o)=>s!==(n[o]??
!1))&&(Ge.value={chapter:t,done:r})});function To(){let[e,t]=Bi(""),n=K.value.has("director.film"),r=o=>{ht(o);let{action:a}=ve[o];a?a.run():q("query")},s=()=>{t("Loading\u2026"),$o().then(()=>r(0),
o=>t(o.message))};return re("main",null,re("section",{class:"panel","aria-label":"Tour"},re("div",{class:"empty"},re("h1",null,"From zero to your own query in f\
ive minutes"),n?re("p",null,"Each step happens on the real pages. You can leave at any time."):re("p",null,"The tour uses an example with about 1,150 films, the\
ir directors and some actors."," ",C.value.predicates.length>0&&"It adds them to your database, with the predicates that the page Schema then shows."),re("ol",{
class:"chapters"},ve.map((o,a)=>re("li",null,re("button",{disabled:!n,onClick:()=>r(a)},a+1,". ",o.title),re("span",{class:"dim"},o.text)))),n?re("button",{class:"\
run",onClick:()=>r(0)},"Start"):re("button",{class:"run",onClick:s},"Load the example and start"),e&&re("p",{role:"status"},e))))}import{Fragment as Oo,h as j}from"../lib/preact.js";import{h as ze}from"../lib/preact.js";var Qi={query:"M4 5l4 5-4 5M10 15h6",graphql:"M10 3l6 3.5v7L10 17l-6-3.5v-7zM10 3L4 13.5h12z",explore:"M5 6a2 2 0 1 0 .01 \
0M15 5a2 2 0 1 0 .01 0M11 15a2 2 0 1 0 .01 0M7 8h6M6 10l4 5M14 9l-2 6",schema:"M3 5h14M3 10h14M3 15h9",data:"M4 5c0-2.7 12-2.7 12 0s-12 2.7-12 0v10c0 2.7 12 2.7\
 12 0V5M4 10c0 2.7 12 2.7 12 0",cluster:"M4 4h12v5H4zM4 11h12v5H4zM7 6.5h.1M7 13.5h.1",tour:"M10 3l2 5 5 2-5 2-2 5-2-5-5-2 5-2z"},No=({name:e})=>ze("svg",{viewBox:"\
0 0 20 20","aria-hidden":"true"},ze("path",{d:Qi[e]})),Co=()=>ze("svg",{viewBox:"0 0 24 24","aria-hidden":"true"},ze("path",{d:"M5 4h6.5a8 8 0 0 1 0 16H5z"}),ze(
"circle",{cx:"5",cy:"4",r:"2.4"}),ze("circle",{cx:"5",cy:"20",r:"2.4"}),ze("circle",{cx:"19.5",cy:"12",r:"2.4"}));import{h as We,signal as Ji,useEffect as or,useMemo as Vi,useRef as Hi,useState as ar}from"../lib/preact.js";var st=Ji(!1);function Po({entries:e,find:t}){let n=Hi(
null),[r,s]=ar(""),[o,a]=ar([]),[i,l]=ar(0),c=Vi(e,[]),d=r.trim().toLowerCase(),g=[...c.filter(f=>`${f.label} ${f.detail}`.toLowerCase().includes(d)).slice(0,o.
length>0?8:50),...o];or(()=>n.current?.showModal(),[]),or(()=>{l(0);let f=setTimeout(()=>{(d.length>1?t(r).catch(()=>[]):Promise.resolve([])).then(a)},80);return()=>clearTimeout(
f)},[r]),or(()=>document.getElementById(`found-${i}`)?.scrollIntoView({block:"nearest"}),[i]);let b=f=>{f&&(n.current?.close(),f.open())},E=f=>{let O={ArrowDown:1,
ArrowUp:-1}[f.key];if(O)l((i+O+g.length)%Math.max(g.length,1));else if(f.key==="Enter")b(g[i]);else return;f.preventDefault()};return We("dialog",{class:"palett\
e",ref:n,"aria-label":"Find",onClose:()=>st.value=!1,onClick:f=>f.target===f.currentTarget&&n.current?.close()},We("input",{role:"combobox","aria-expanded":"tru\
e","aria-controls":"found","aria-activedescendant":`found-${i}`,"aria-label":"Find a node, page or command",placeholder:"Find a node, page or command",value:r,onInput:f=>s(
f.currentTarget.value),onKeyDown:E}),We("ul",{id:"found",role:"listbox","aria-label":"Found"},g.map((f,O)=>We("li",{id:`found-${O}`,role:"option","aria-selected":O===
i,onClick:()=>b(f)},We("b",{class:"cut"},f.label),We("span",null,f.detail))),g.length===0&&We("li",{role:"option","aria-selected":"false"},"Nothing found")))}function Eo({pages:e,tabs:t,addTab:n,children:r}){return j(Oo,null,he.value?null:j("div",{class:"strip",role:"alert"},j("b",null,"No response from ",location.host,
".")," Your text is kept. Trying again every second."),j("nav",{class:"pages","aria-label":"Pages"},j("a",{class:"logo",href:"#query","aria-label":"Dragg"},j(Co,
null)),e.map(({name:s,title:o})=>j(Oo,{key:s},s==="tour"&&j("span",{class:"fill"}),j("a",{href:`#${s}`,"aria-current":ue.value.page===s?"page":void 0},j(No,{name:s}),
o)))),j("header",{class:"top"},j("ul",{class:"tabs","aria-label":"Open queries"},t.map(s=>j("li",{class:s.isCurrent?"on":""},j("button",{class:"cut","aria-curre\
nt":s.isCurrent?"true":void 0,onClick:s.open},s.name),t.length>1&&j("button",{class:"close","aria-label":`Close ${s.name}`,onClick:s.close},"\xD7")))),j("button",
{"aria-label":"New query",onClick:n},"+"),j("span",{class:"fill"}),j("button",{class:"find",onClick:()=>st.value=!0},"Find a node, page or command ",j("kbd",null,
"Ctrl K")),A.value&&j("button",{onClick:br},"Log out ",A.value.user),j("span",{class:`status ${he.value?"":"lost"}`},j("i",null),j("span",null,location.hostname,
", ",he.value?"connected":"no response"))),r)}import{h as Oe,signal as Ki,useEffect as Ui,useRef as Yi}from"../lib/preact.js";var wt=Ki(!1),Zi=[["Ctrl K","Find a node, page, predicate, saved query or comman\
d"],["Ctrl Enter","Run the query"],["Ctrl Space","Suggest words"],["Ctrl /","Turn lines into comments"],["Arrows","In a graph: follow an edge in that direction"],
["E or Enter","In a graph: show the neighbours of the selected node"],["H","In a graph: hide the selected node"],["+ \u2212 F","In a graph: zoom, and show every\
thing"],["Esc","Close, or select nothing"]];function Ro(){let e=Yi(null);return Ui(()=>e.current?.showModal(),[]),Oe("dialog",{ref:e,"aria-label":"Keys",onClose:()=>wt.
value=!1},Oe("div",{class:"body"},Oe("h2",null,"Keys"),Oe("dl",{class:"keys"},Zi.map(([t,n])=>[Oe("dt",null,t),Oe("dd",null,n)])),Oe("form",{method:"dialog",class:"\
row"},Oe("button",{class:"framed"},"Close"))))}import{h as Z}from"../lib/preact.js";function Lo(){let e=sr.value;if(!e)return null;let{chapter:t,done:n}=Ge.value,r=e.tasks.every((o,a)=>n[a]),s=t===ve.length-1;return Z("aside",{class:"tour panel",
"aria-label":"Tour"},Z("div",{class:"head"},Z("span",{class:"dim"},t+1," of ",ve.length),Z("span",{class:"fill"}),Z("button",{"aria-label":"Leave the tour",onClick:()=>ht(
ve.length)},"\xD7")),Z("div",{class:"steps",role:"status"},Z("h2",null,e.title),Z("p",null,e.text),e.action&&Z("button",{class:"framed",onClick:e.action.run},e.
action.label),Z("ol",null,e.tasks.map((o,a)=>Z("li",{class:n[a]?"done":""},Z("i",{"aria-label":n[a]?"Done":"To do",role:"img"},n[a]?"\u2713":a+1),Z("span",null,
o.text)))),Z("button",{class:r?"run":"",onClick:()=>ht(t+1)},s?"Finish":r?`Next: ${ve[t+1].title}`:"Skip this step")))}var ln=[{name:"query",title:"Query",page:uo},{name:"graphql",title:"GraphQL",page:Js},{name:"explore",title:"Explore",page:Ls},{name:"schema",title:"Schema",page:ko},
{name:"data",title:"Data",page:ks},{name:"cluster",title:"Cluster",page:Kr},{name:"tour",title:"Tour",page:To}];function nl(){let e=ln.find(n=>n.name===ue.value.
page)??ln[0];tl(()=>{document.title=`${e.name==="query"?An(Q.value):e.title} \xB7 Dragg`});let t=_.value.map(n=>({name:An(n),isCurrent:e.name==="query"&&n.id===
Q.value.id,open:()=>{Ce.value=n.id,q("query")},close:()=>Cs(n.id)}));return Be(Eo,{pages:ln,tabs:t,addTab:Mo},Le.value?Be(Vs,null):Be(e.page,null),Be(Lo,null),wt.
value&&Be(Ro,null),st.value&&Be(Po,{entries:rl,find:sl}))}function Mo(){ee(""),q("query")}function rl(){let e=[["Run the query","Ctrl \u21B5",()=>{xe()}],["New \
query","",Mo],["Show all keys","?",()=>wt.value=!0],["Light theme","",()=>Me.value="light"],["Dark theme","",()=>Me.value="dark"],["Theme of the system","",()=>Me.
value="system"]],t=ae.value.filter(r=>r.saved).map(r=>({label:ye(r.text),detail:"saved query",open:()=>(ee(r.text,r.values),q("query"))})),n=C.value.predicates.
map(r=>({label:r.predicate,detail:Nt(r),open:()=>(ee(wn(r.predicate)),q("query"))}));return[...ln.map(({name:r,title:s})=>({label:s,detail:"page",open:()=>q(r)})),
...e.map(([r,s,o])=>({label:r,detail:s||"command",open:o})),...t,...n]}async function sl(e){return(await Pt(e)).map(({uid:n,label:r,type:s})=>({label:r,detail:s||
n,open:()=>q("explore",{node:n})}))}addEventListener("keydown",e=>{(e.ctrlKey||e.metaKey)&&e.key.toLowerCase()==="k"&&(e.preventDefault(),st.value=!0);let t=e.composedPath()[0];
e.key==="?"&&!t.isContentEditable&&!/^(INPUT|TEXTAREA|SELECT)$/.test(t.tagName)&&(wt.value=!0)});function jo(){let{page:e,parameters:t}=ue.value,n=t.get("text");
e!=="query"||n===null||(ee(n,JSON.parse(t.get("values")??"{}")),Ft("query"))}jo();addEventListener("hashchange",jo);el(Be(nl,null),document.body);Or();Xi(()=>{!he.
value||Le.value&&!A.value||(ie().catch(()=>{}),Br().catch(()=>{}))});$r();
