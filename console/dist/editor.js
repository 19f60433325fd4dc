import{Compartment as k,EditorState as y,EditorView as p,GutterMarker as H,HighlightStyle as R,Prec as $,StateEffect as D,StateField as W,StreamLanguage as v,acceptCompletion as B,
autocompletion as q,bracketMatching as A,closeBrackets as G,closeBracketsKeymap as I,completionKeymap as O,defaultKeymap as _,drawSelection as z,gutter as F,highlightActiveLine as K,
highlightActiveLineGutter as U,history as V,historyKeymap as Q,hoverTooltip as P,indentUnit as Z,keymap as w,lineNumbers as j,setDiagnostics as J,startCompletion as X,
syntaxHighlighting as Y,tags as d,toggleComment as ee}from"../lib/codemirror.js";var te=v.define({name:"dql",startState:()=>({afterColon:!1}),token(t){return t.
eatSpace()?null:t.match(/#.*/)?"comment":t.match(/"(?:[^"\\]|\\.)*"?/)?"string":t.match(/\$\w*/)?"variableName":t.match(/\.\.\.\s*\w*/)?"labelName":t.match(/@(?:filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if)\b/)||
t.match(/(?:query|fragment|schema|upsert|mutation|var|as|and|or|not|set|delete|string|int|float|bool)\b(?!\s*:|[.@])/i)?"keyword":t.match(/(?:func|first|offset|after|orderasc|orderdesc|depth|from|to|numpaths)(?=\s*:)/)||
t.match(/[a-z_]+(?=\()/i)?"typeName":t.match(/<[^>]*>|[~\p{L}_][\p{L}\p{N}_.~@:-]*(?<!:)/u)?"propertyName":t.match(/-?\d+(?:\.\d+)?/)?"number":(t.next(),null)},
languageData:{commentTokens:{line:"#"},closeBrackets:{brackets:["(","{","[",'"',"<"]}}}),ne=v.define({name:"graphql",startState:()=>({inText:!1}),token(t,e){return e.
inText||t.match('"""')?(e.inText=!t.match(/.*?"""/),e.inText&&t.skipToEnd(),"string"):t.eatSpace()?null:t.match(/#.*/)?"comment":t.match(/"(?:[^"\\]|\\.)*"?/)?"\
string":t.match(/[$@]\w*/)?"variableName":t.match(/(?:type|interface|union|enum|input|scalar|extend|implements|query|mutation|subscription|fragment|on)\b(?!\s*:)/)?
"keyword":t.match(/[A-Z]\w*/)?"typeName":t.match(/-?\d+(?:\.\d+)?/)?"number":(t.match(/\w+/)||t.next(),null)},languageData:{commentTokens:{line:"#"},closeBrackets:{
brackets:["(","{","["]}}}),re=t=>v.define({name:"cypher",startState:()=>({end:"",brackets:"",previous:""}),token(e,n){if(!n.end){if(e.eatSpace())return null;if(e.
match(/\/\/.*/))return"comment";e.match(/["']|\/\*/)&&(n.end=e.current().replace("/*","*/"))}if(n.end){let a=n.end==="*/"?"comment":"string";for(;n.end&&!e.eol();)
e.match(n.end)?n.end="":e.next()==="\\"&&a==="string"&&e.next();return n.previous="",a}let{previous:c}=n;if(n.previous="",e.match(/\$(?:`[^`]*`?|[\p{L}\p{N}_]*)/u))
return"variableName";if(e.match(/\d\w*(?:\.\d\w*)?/))return"number";if(e.match(/[a-z][\w.]*(?=\()/i))return t.has(e.current())?"keyword":"typeName";if(e.match(/`[^`]*`?|[\p{L}_][\p{L}\p{N}_]*/u)){
let a=c!=="."&&t.has(e.current().toUpperCase());return a&&/^(?:MATCH|WITH|RETURN)$/i.test(e.current())&&(n.brackets=n.brackets.replace(/\{$/,"(")),c===":"&&!n.brackets.
endsWith("{")?"labelName":a?"keyword":null}return n.previous=e.next(),"([{".includes(n.previous)&&(n.brackets+=n.previous),")]}".includes(n.previous)&&(n.brackets=
n.brackets.slice(0,-1)),null},languageData:{commentTokens:{line:"//"},closeBrackets:{brackets:["(","{","[",'"',"'","`"]}}}),oe=R.define([{tag:d.comment,color:"v\
ar(--dim)",fontStyle:"italic"},{tag:[d.string,d.number],color:"var(--t2)"},{tag:[d.variableName,d.labelName],color:"var(--t1)"},{tag:d.keyword,color:"var(--go)",
fontWeight:"600"},{tag:d.typeName,color:"var(--go)"}]),ie=p.theme({"&":{height:"100%",color:"var(--ink)",fontSize:"12.5px"},"&.cm-focused":{outline:"none"},".cm\
-scroller":{fontFamily:"var(--mono)",lineHeight:"20px",fontFeatureSettings:'"calt" 0'},".cm-content":{padding:"10px 0",caretColor:"var(--ink)"},".cm-line":{padding:"\
0 8px 0 0"},".cm-cursor":{borderLeftColor:"var(--ink)",borderLeftWidth:"1.5px"},".cm-gutters":{background:"var(--panel)",color:"var(--dim)",border:"none"},".cm-\
lineNumbers .cm-gutterElement":{minWidth:"38px",padding:"0 12px 0 8px"},".cm-activeLine, .cm-activeLineGutter":{background:"color-mix(in srgb, var(--sunk) 60%, \
transparent)"},".cm-activeLineGutter":{color:"var(--ink)"},".cm-counts .cm-gutterElement":{padding:"0 12px 0 8px",font:"11px/20px var(--sans)",textAlign:"right"},
"&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground":{background:"var(--select)"},"&.cm-focused .cm-matchingBrack\
et":{background:"var(--go-soft)",outline:"1px solid var(--go)"},".cm-tooltip":{background:"var(--panel)",color:"var(--ink)",border:"1px solid var(--line)",borderRadius:"\
8px",boxShadow:"var(--shadow)",overflow:"hidden",font:"13px/20px var(--sans)"},".cm-tooltip.cm-tooltip-autocomplete > ul":{fontFamily:"var(--sans)",maxHeight:"2\
48px",padding:"4px"},".cm-tooltip.cm-tooltip-autocomplete > ul > li":{padding:"2px 8px",borderRadius:"6px",display:"flex",gap:"16px",lineHeight:"20px"},".cm-too\
ltip-autocomplete > ul > li[aria-selected]":{background:"var(--go-soft)",color:"var(--ink)"},".cm-completionLabel":{font:"12.5px/20px var(--mono)",flex:"1"},".c\
m-completionDetail":{color:"var(--dim)",fontStyle:"normal",fontSize:"11px",margin:"0"},".cm-completionMatchedText":{textDecoration:"none",fontWeight:"600",color:"\
var(--go)"},".cm-completionIcon":{display:"none"},".cm-completionInfo, .cm-help":{padding:"8px 12px",maxWidth:"320px",whiteSpace:"pre-line"},".cm-diagnostic":{padding:"\
6px 12px",borderLeft:"none"},".cm-lintRange-error":{backgroundImage:"none",textDecoration:"underline wavy var(--bad) 1px",textUnderlineOffset:"4px"},".cm-lintRa\
nge-warning":{backgroundImage:"none",textDecoration:"underline wavy var(--warn) 1px",textUnderlineOffset:"4px"}}),S=D.define(),h=W.define({create:()=>new Map,update(t,e){
for(let n of e.effects)if(n.is(S))return n.value;return e.docChanged&&e.newDoc.lines!==e.startState.doc.lines?new Map:t}}),x=class extends H{constructor(n){super();
this.count=n}count;eq(n){return n.count===this.count}toDOM(){return document.createTextNode(this.count.toLocaleString("en"))}},ae=F({class:"cm-counts",side:"aft\
er",lineMarker(t,e){let n=t.state.field(h).get(t.state.doc.lineAt(e.from).number);return n===void 0?null:new x(n)},lineMarkerChange:t=>t.startState.field(h)!==t.
state.field(h)});function pe(t,e){let n=t.shadowRoot??t.attachShadow({mode:"open"});n.replaceChildren();let c=n.appendChild(document.createElement("div"));c.style.
height="100%";let a=new k,f=new k,u=e.cypher&&re(e.cypher.keywords),b=r=>u&&e.cypher?.isCypher(r)?u:e.isGraphQL?ne:te,l=new p({parent:c,root:n,state:y.create({doc:e.
text,extensions:[$.highest(w.of([{key:"Mod-Enter",run:()=>(e.onRun(),!0)},{key:"Mod-/",run:ee}])),j(),h,ae,V(),z(),A(),G(),K(),U(),p.lineWrapping,Z.of("  "),f.of(
b(e.text)),y.transactionExtender.of(({docChanged:r,newDoc:o,startState:i})=>{let s=r&&u&&b(o.toString());return s&&s!==f.get(i)?{effects:f.reconfigure(s)}:null}),
Y(oe),ie,a.of(p.contentAttributes.of({"aria-label":e.label,tabindex:"0",spellcheck:"false",autocapitalize:"off"})),q({override:[r=>E(r.state.doc.toString(),r.pos,
r.explicit)],maxRenderedOptions:50,icons:!1}),P((r,o)=>{let i=e.explain(r.state.doc.toString(),o);return i?{pos:i.from,end:i.to,above:!0,create:()=>({dom:se(i.text)})}:
null}),w.of([{key:"Tab",run:B},...I,...O,...Q,..._]),p.domEventHandlers({beforeinput:ce}),p.updateListener.of(r=>{r.docChanged&&e.onChange(r.state.doc.toString())})]})});
function E(r,o,i){let s=e.suggest(r,o),g=b(r)===u,C=g?/[:.]$/:/[@$(~:]\s?$/;return!s||!i&&s.from===o&&!C.test(r.slice(0,o))?null:{from:s.from,to:g&&r[s.from]===
"`"&&r[o]==="`"?o+1:o,filter:!g,options:s.suggestions.map((m,L)=>({label:m.label,detail:m.detail,info:m.info,boost:-L/100,apply:(T,ue,M,N)=>le(T,m.apply??m.label,
M,N)})),validFor:g||u&&s.from===0?void 0:/^[\w.~$@:-]*$/}}return{setText(r){r!==l.state.doc.toString()&&l.dispatch({changes:{from:0,to:l.state.doc.length,insert:r}})},
setMarks(r){let o=l.state.doc.length;l.dispatch(J(l.state,r.filter(i=>i.from<o||o===0).map(i=>({...i,to:Math.min(i.to,o)}))))},setCounts:r=>l.dispatch({effects:S.
of(r)}),select(r,o){l.dispatch({selection:{anchor:r,head:o},scrollIntoView:!0}),l.focus()},focus:()=>l.focus()}}function ce(t,e){let{main:n}=e.state.selection,c=t.
data;if(t.inputType!=="insertText"||!c||t.isComposing||n.empty)return!1;let a=()=>e.state.update(e.state.replaceSelection(c),{userEvent:"input.type"});return e.
state.facet(p.inputHandler).some(u=>u(e,n.from,n.to,c,a))||e.dispatch(a()),!0}function le(t,e,n,c){let a=n+e.length;t.dispatch({changes:{from:n,to:c,insert:e.endsWith(
"(")?`${e})`:e},selection:{anchor:a},userEvent:"input.complete"}),/[(:] ?$/.test(e)&&X(t)}function se(t){let e=document.createElement("div");return e.className=
"cm-help",e.textContent=t,e}export{pe as createEditor};
