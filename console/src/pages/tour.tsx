import { h, useState } from "../../lib/preact.js";
import { goTo } from "../state/route.ts";
import { loadExample } from "../server/example.ts";
import { predicates, schema } from "../server/schema.ts";
import { chapters, openChapter } from "../state/tour.ts";

/** TourPage offers the tour, and the example that it needs. */
export function TourPage() {
  const [message, setMessage] = useState("");
  const hasExample = predicates.value.has("director.film");
  const start = (index: number) => {
    openChapter(index);
    const { action } = chapters[index]!;
    if (action) action.run();
    else goTo("query");
  };
  const load = () => {
    setMessage("Loading…");
    void loadExample().then(
      () => start(0),
      (e: Error) => setMessage(e.message),
    );
  };
  return (
    <main>
      <section class="panel" aria-label="Tour">
        <div class="empty">
          <h1>From zero to your own query in five minutes</h1>
          {hasExample ? (
            <p>Each step happens on the real pages. You can leave at any time.</p>
          ) : (
            <p>
              The tour uses an example with about 1,150 films, their directors and some actors.{" "}
              {schema.value.predicates.length > 0 && "It adds them to your database, with the predicates that the page Schema then shows."}
            </p>
          )}
          <ol class="chapters">
            {chapters.map((c, i) => (
              <li>
                <button disabled={!hasExample} onClick={() => start(i)}>
                  {i + 1}. {c.title}
                </button>
                <span class="dim">{c.text}</span>
              </li>
            ))}
          </ol>
          {hasExample ? (
            <button class="run" onClick={() => start(0)}>
              Start
            </button>
          ) : (
            <button class="run" onClick={load}>
              Load the example and start
            </button>
          )}
          {message && <p role="status">{message}</p>}
        </div>
      </section>
    </main>
  );
}
