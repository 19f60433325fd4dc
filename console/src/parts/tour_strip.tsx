import { h, useRef } from "../../lib/preact.js";
import { chapter, chapters, openChapter, progress } from "../state/tour.ts";

/** TourStrip is next to the page while the user takes the tour. */
export function TourStrip() {
  const action = useRef<HTMLButtonElement>(null);
  const current = chapter.value;
  if (!current) return null;
  const { chapter: index, done } = progress.value;
  const isComplete = current.tasks.every((_, i) => done[i]);
  const isLast = index === chapters.length - 1;
  const next = () => {
    openChapter(index + 1);
    action.current?.focus(); // the next step begins with this button
  };
  return (
    <aside class="tour panel" aria-label="Tour">
      <div class="head">
        <span class="dim">
          {index + 1} of {chapters.length}
        </span>
        <span class="fill" />
        <button aria-label="Leave the tour" onClick={() => openChapter(chapters.length)}>
          ×
        </button>
      </div>
      <div class="steps" role="status">
        <h2>{current.title}</h2>
        <p>{current.text}</p>
        {current.action && (
          <button class="framed" ref={action} onClick={current.action.run}>
            {current.action.label}
          </button>
        )}
        <ol>
          {current.tasks.map((task, i) => (
            <li class={done[i] ? "done" : ""}>
              <i aria-label={done[i] ? "Done" : "To do"} role="img">
                {done[i] ? "✓" : i + 1}
              </i>
              <span>{task.text}</span>
            </li>
          ))}
        </ol>
        <button class={isComplete ? "run" : ""} onClick={next}>
          {isLast ? "Finish" : isComplete ? `Next: ${chapters[index + 1]!.title}` : "Skip this step"}
        </button>
      </div>
    </aside>
  );
}
