/** formatBytes returns a size with its unit, such as 1.2 MB. */
export function formatBytes(bytes: number): string {
  const units = ["B", "kB", "MB", "GB", "TB"];
  let unit = 0;
  for (; bytes >= 1000 && unit < units.length - 1; unit++) bytes /= 1000;
  return `${unit === 0 || bytes >= 100 ? Math.round(bytes) : bytes.toFixed(1)} ${units[unit]}`;
}

/** formatSeconds returns a duration for people, such as 3 min. */
export function formatSeconds(seconds: number): string {
  if (seconds < 1) return "less than a second";
  if (seconds < 100) return `${Math.round(seconds)} s`;
  return seconds < 6000 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`;
}

/** formatTime returns a time with its age, such as 14:03:10, 3 min ago. now is the time of the server, if that is known. */
export function formatTime(time?: string, now?: string): string {
  if (!time) return "";
  const date = new Date(time);
  const seconds = ((now ? Date.parse(now) : Date.now()) - date.getTime()) / 1000;
  const text = date.toLocaleString("sv"); // the order of ISO 8601, in local time
  return seconds > 86_400 ? text : `${text.slice(11)}, ${formatSeconds(Math.max(1, seconds))} ago`;
}
