onmessage=({data:e})=>{let s={facts:0,notes:[],skipped:[],isDone:!1,error:""};g(e,s).catch(()=>{s.error="The connection to the server was lost.",e.isDryRun||(s.error+=" A part of the file may be loaded: check the data before you import it again.")}).finally(()=>postMessage({...s,isDone:!0}))};async function g({file:e,type:s,
edgeColumn:a,headers:i,isDryRun:p=!1},r){let c=e.size>1048576&&!/\.(gz|bz2|zst|zip|xlsx|xlsm|parquet)$/i.test(e.name)?await new Response(e.stream().pipeThrough(new CompressionStream("gzip"))).blob():e,u=new URLSearchParams({name:e.name,type:s,edgeColumn:a,dryRun:String(p)}),m=(await fetch(`/import?${u}`,{method:"POST",
headers:i,body:c})).body.pipeThrough(new TextDecoderStream).getReader();for(let n="";;){let{value:d=`
`,done:l}=await m.read(),t=(n+d).split(`
`);n=t.pop();for(let o of t)if(o&&f(JSON.parse(o),r))return;if(l)throw new Error("the response is incomplete");postMessage(r)}}function f(e,s){return s.plan??=e.plan,s.counts=e.summary??e.progress??s.counts,s.facts=s.counts?.quads??0,e.note&&s.notes.push(e.note),e.skipped&&s.skipped.push(e.skipped),e.errors&&(s.error=e.
errors[0].message),!!(e.summary??e.errors)}
