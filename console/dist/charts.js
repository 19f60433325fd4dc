import{uPlot as m}from"../lib/uplot.js";function f(e,i,n,c){let o={stroke:n,font:"11px Inter, system-ui, sans-serif",grid:{stroke:`${c}99`,width:.5},ticks:{show:!1}},
a=new m({width:e.clientWidth,height:90,legend:{show:!1},cursor:{y:!1,drag:{x:!1,y:!1}},padding:[8,26,0,0],scales:{x:{range:(r,t,s)=>d(t,s)},y:{range:(r,t,s)=>[0,
Math.max(1,s*1.15||1)]}},series:[{},{stroke:i,width:1.5,fill:`${i}22`,points:{size:3}}],axes:[{...o,space:90,size:24,values:(r,t)=>t.map(s=>new Date(s*1e3).toLocaleTimeString(
"en",{hour12:!1}))},{...o,size:46,space:28}]},u(),e),l=new ResizeObserver(()=>a.setSize({width:e.clientWidth,height:90}));return l.observe(e),{set:(r,t)=>a.setData(
r.length>0?[r,t]:u()),remove:()=>{l.disconnect(),a.destroy()}}}function d(e,i){let n=i||Date.now()/1e3;return[Math.min(e||n,n-60),n]}function u(){let e=Date.now()/
1e3;return[[e-60,e],[null,null]]}export{f as createChart};
