import{Compartment as v,EditorState as k,EditorView as p,GutterMarker as H,HighlightStyle as R,Prec as $,StateEffect as D,StateField as W,StreamLanguage as w,acceptCompletion as B,
autocompletion as I,bracketMatching as O,closeBrackets as _,closeBracketsKeymap as z,completionKeymap as A,defaultKeymap as F,drawSelection as G,gutter as K,highlightActiveLine as U,
highlightActiveLineGutter as V,history as q,historyKeymap as P,hoverTooltip as j,indentUnit as J,keymap as y,lineNumbers as Q,setDiagnostics as X,startCompletion as Y,
syntaxHighlighting as Z,tags as d,toggleComment as ee}from"../lib/codemirror.js";var te=w.define({name:"dql",startState:()=>({afterColon:!1}),token(n){return n.
eatSpace()?null:n.match(/#.*/)?"comment":n.match(/"(?:[^"\\]|\\.)*"?/)?"string":n.match(/\$\w*/)?"variableName":n.match(/\.\.\.\s*\w*/)?"labelName":n.match(/@(?:filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if)\b/)||
n.match(/(?:query|fragment|schema|upsert|mutation|var|as|and|or|not|set|delete|string|int|float|bool)\b(?!\s*:|[.@])/i)?"keyword":n.match(/(?:func|first|offset|after|orderasc|orderdesc|depth|from|to|numpaths)(?=\s*:)/)||
n.match(/[a-z_]+(?=\()/i)?"typeName":n.match(/<[^>]*>|[~\p{L}_][\p{L}\p{N}_.~@:-]*(?<!:)/u)?"propertyName":n.match(/-?\d+(?:\.\d+)?/)?"number":(n.next(),null)},
languageData:{commentTokens:{line:"#"},closeBrackets:{brackets:["(","{","[",'"',"<"]}}}),ne=n=>w.define({name:"cypher",startState:()=>({end:"",brackets:"",previous:""}),
token(e,t){if(!t.end){if(e.eatSpace())return null;if(e.match(/\/\/.*/))return"comment";e.match(/["']|\/\*/)&&(t.end=e.current().replace("/*","*/"))}if(t.end){let a=t.
end==="*/"?"comment":"string";for(;t.end&&!e.eol();)e.match(t.end)?t.end="":e.next()==="\\"&&a==="string"&&e.next();return t.previous="",a}let{previous:c}=t;if(t.
previous="",e.match(/\$(?:`[^`]*`?|[\p{L}\p{N}_]*)/u))return"variableName";if(e.match(/\d\w*(?:\.\d\w*)?/))return"number";if(e.match(/[a-z][\w.]*(?=\()/i))return n.
has(e.current())?"keyword":"typeName";if(e.match(/`[^`]*`?|[\p{L}_][\p{L}\p{N}_]*/u)){let a=c!=="."&&n.has(e.current().toUpperCase());return a&&/^(?:MATCH|WITH|RETURN)$/i.
test(e.current())&&(t.brackets=t.brackets.replace(/\{$/,"(")),c===":"&&!t.brackets.endsWith("{")?"labelName":a?"keyword":null}return t.previous=e.next(),"([{".includes(
t.previous)&&(t.brackets+=t.previous),")]}".includes(t.previous)&&(t.brackets=t.brackets.slice(0,-1)),null},languageData:{commentTokens:{line:"//"},closeBrackets:{
brackets:["(","{","[",'"',"'","`"]}}}),re=R.define([{tag:d.comment,color:"var(--dim)",fontStyle:"italic"},{tag:[d.string,d.number],color:"var(--t2)"},{tag:[d.variableName,
d.labelName],color:"var(--t1)"},{tag:d.keyword,color:"var(--go)",fontWeight:"600"},{tag:d.typeName,color:"var(--go)"}]),oe=p.theme({"&":{height:"100%",color:"va\
r(--ink)",fontSize:"12.5px"},"&.cm-focused":{outline:"none"},".cm-scroller":{fontFamily:"var(--mono)",lineHeight:"20px",fontFeatureSettings:'"calt" 0'},".cm-con\
tent":{padding:"10px 0",caretColor:"var(--ink)"},".cm-line":{padding:"0 8px 0 0"},".cm-cursor":{borderLeftColor:"var(--ink)",borderLeftWidth:"1.5px"},".cm-gutte\
rs":{background:"var(--panel)",color:"var(--dim)",border:"none"},".cm-lineNumbers .cm-gutterElement":{minWidth:"38px",padding:"0 12px 0 8px"},".cm-activeLine, .\
cm-activeLineGutter":{background:"color-mix(in srgb, var(--sunk) 60%, transparent)"},".cm-activeLineGutter":{color:"var(--ink)"},".cm-counts .cm-gutterElement":{
padding:"0 12px 0 8px",font:"11px/20px var(--sans)",textAlign:"right"},"&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionB\
ackground":{background:"var(--select)"},"&.cm-focused .cm-matchingBracket":{background:"var(--go-soft)",outline:"1px solid var(--go)"},".cm-tooltip":{background:"\
var(--panel)",color:"var(--ink)",border:"1px solid var(--line)",borderRadius:"8px",boxShadow:"var(--shadow)",overflow:"hidden",font:"13px/20px var(--sans)"},".c\
m-tooltip.cm-tooltip-autocomplete > ul":{fontFamily:"var(--sans)",maxHeight:"248px",padding:"4px"},".cm-tooltip.cm-tooltip-autocomplete > ul > li":{padding:"2px\
 8px",borderRadius:"6px",display:"flex",gap:"16px",lineHeight:"20px"},".cm-tooltip-autocomplete > ul > li[aria-selected]":{background:"var(--go-soft)",color:"va\
r(--ink)"},".cm-completionLabel":{font:"12.5px/20px var(--mono)",flex:"1"},".cm-completionDetail":{color:"var(--dim)",fontStyle:"normal",fontSize:"11px",margin:"\
0"},".cm-completionMatchedText":{textDecoration:"none",fontWeight:"600",color:"var(--go)"},".cm-completionIcon":{display:"none"},".cm-completionInfo, .cm-help":{
padding:"8px 12px",maxWidth:"320px",whiteSpace:"pre-line"},".cm-diagnostic":{padding:"6px 12px",borderLeft:"none"},".cm-lintRange-error":{backgroundImage:"none",
textDecoration:"underline wavy var(--bad) 1px",textUnderlineOffset:"4px"},".cm-lintRange-warning":{backgroundImage:"none",textDecoration:"underline wavy var(--w\
arn) 1px",textUnderlineOffset:"4px"}}),S=D.define(),h=W.define({create:()=>new Map,update(n,e){for(let t of e.effects)if(t.is(S))return t.value;return e.docChanged&&
e.newDoc.lines!==e.startState.doc.lines?new Map:n}}),x=class extends H{constructor(t){super();this.count=t}count;eq(t){return t.count===this.count}toDOM(){return document.
createTextNode(this.count.toLocaleString("en"))}},ie=K({class:"cm-counts",side:"after",lineMarker(n,e){let t=n.state.field(h).get(n.state.doc.lineAt(e.from).number);
return t===void 0?null:new x(t)},lineMarkerChange:n=>n.startState.field(h)!==n.state.field(h)});function de(n,e){let t=n.shadowRoot??n.attachShadow({mode:"open"});
t.replaceChildren();let c=t.appendChild(document.createElement("div"));c.style.height="100%";let a=new v,f=new v,u=e.cypher&&ne(e.cypher.keywords),b=r=>u&&e.cypher?.
isCypher(r)?u:te,l=new p({parent:c,root:t,state:k.create({doc:e.text,extensions:[$.highest(y.of([{key:"Mod-Enter",run:()=>(e.onRun(),!0)},{key:"Mod-/",run:ee}])),
Q(),h,ie,q(),G(),O(),_(),U(),V(),p.lineWrapping,J.of("  "),f.of(b(e.text)),k.transactionExtender.of(({docChanged:r,newDoc:o,startState:i})=>{let s=r&&u&&b(o.toString());
return s&&s!==f.get(i)?{effects:f.reconfigure(s)}:null}),Z(re),oe,a.of(p.contentAttributes.of({"aria-label":e.label,tabindex:"0",spellcheck:"false",autocapitalize:"\
off"})),I({override:[r=>C(r.state.doc.toString(),r.pos,r.explicit)],maxRenderedOptions:50,icons:!1}),j((r,o)=>{let i=e.explain(r.state.doc.toString(),o);return i?
{pos:i.from,end:i.to,above:!0,create:()=>({dom:le(i.text)})}:null}),y.of([{key:"Tab",run:B},...z,...A,...P,...F]),p.domEventHandlers({beforeinput:ae}),p.updateListener.
of(r=>{r.docChanged&&e.onChange(r.state.doc.toString())})]})});function C(r,o,i){let s=e.suggest(r,o),g=b(r)===u,E=g?/[:.]$/:/[@$(~:]\s?$/;return!s||!i&&s.from===
o&&!E.test(r.slice(0,o))?null:{from:s.from,to:g&&r[s.from]==="`"&&r[o]==="`"?o+1:o,filter:!g,options:s.suggestions.map((m,L)=>({label:m.label,detail:m.detail,info:m.
info,boost:-L/100,apply:(M,se,N,T)=>ce(M,m.apply??m.label,N,T)})),validFor:g||u&&s.from===0?void 0:/^[\w.~$@:-]*$/}}return{setText(r){r!==l.state.doc.toString()&&
l.dispatch({changes:{from:0,to:l.state.doc.length,insert:r}})},setMarks(r){let o=l.state.doc.length;l.dispatch(X(l.state,r.filter(i=>i.from<o||o===0).map(i=>({...i,
to:Math.min(i.to,o)}))))},setCounts:r=>l.dispatch({effects:S.of(r)}),select(r,o){l.dispatch({selection:{anchor:r,head:o},scrollIntoView:!0}),l.focus()},focus:()=>l.
focus()}}function ae(n,e){let{main:t}=e.state.selection,c=n.data;if(n.inputType!=="insertText"||!c||n.isComposing||t.empty)return!1;let a=()=>e.state.update(e.state.
replaceSelection(c),{userEvent:"input.type"});return e.state.facet(p.inputHandler).some(u=>u(e,t.from,t.to,c,a))||e.dispatch(a()),!0}function ce(n,e,t,c){let a=t+
e.length;n.dispatch({changes:{from:t,to:c,insert:e.endsWith("(")?`${e})`:e},selection:{anchor:a},userEvent:"input.complete"}),/[(:] ?$/.test(e)&&Y(n)}function le(n){
let e=document.createElement("div");return e.className="cm-help",e.textContent=n,e}export{de as createEditor};
