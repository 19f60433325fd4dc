import { type ComponentChildren, Fragment, h } from "../../lib/preact.js";
import { connected } from "../server/http.ts";
import { outages } from "../server/outages.ts";
import { logOut, session } from "../server/session.ts";
import { Icon, Logo } from "./icons.tsx";
import { headlineOf, OutageStrip } from "./outage_strip.tsx";
import { paletteOpen } from "./palette.tsx";

export interface Tab {
  name: string;
  isCurrent: boolean;
  open: () => void;
  close: () => void;
}

interface Properties {
  pages: { name: string; title: string }[];
  current: string; // name of the marked page
  tabs: Tab[];
  addTab: () => void;
  children: ComponentChildren;
}

/** Frame is the menu of pages at the left, and the open queries, the search and the state of the connection above the page. */
export function Frame({ pages, current, tabs, addTab, children }: Properties) {
  const problem = !connected.value ? "no response" : outages.value.length > 0 ? headlineOf(outages.value) : "";
  return (
    <>
      {connected.value ? (
        outages.value.length > 0 && <OutageStrip all={outages.value} />
      ) : (
        <div class="strip" role="alert">
          <b>No response from {location.host}.</b> Your text is kept. Trying again every second.
        </div>
      )}
      <nav class="pages" aria-label="Pages">
        <a class="logo" href="#query" aria-label="Dragg">
          <Logo />
        </a>
        {pages.map(({ name, title }) => (
          <Fragment key={name}>
            {name === "tour" && <span class="fill" />}
            <a href={`#${name}`} aria-current={current === name ? "page" : undefined}>
              <Icon name={name} />
              {title}
            </a>
          </Fragment>
        ))}
      </nav>
      <header class="top">
        <ul class="tabs" aria-label="Open queries">
          {tabs.map((tab) => (
            <li class={tab.isCurrent ? "on" : ""}>
              <button class="cut" aria-current={tab.isCurrent ? "true" : undefined} onClick={tab.open}>
                {tab.name}
              </button>
              {tabs.length > 1 && (
                <button class="close" aria-label={`Close ${tab.name}`} onClick={tab.close}>
                  ×
                </button>
              )}
            </li>
          ))}
        </ul>
        <button aria-label="New query" onClick={addTab}>
          +
        </button>
        <span class="fill" />
        <button class="find" onClick={() => (paletteOpen.value = true)}>
          Find a node, page or command <kbd>Ctrl K</kbd>
        </button>
        {session.value && <button onClick={logOut}>Log out {session.value.user}</button>}
        <span class={`status ${problem && "lost"}`}>
          <i />
          <span>
            {location.hostname}, {problem || "connected"}
          </span>
        </span>
      </header>
      {children}
    </>
  );
}
