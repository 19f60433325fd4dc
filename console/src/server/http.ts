// Requests to the server that this page comes from.
import { signal } from "../../lib/preact.js";
import { headersOfOperator, headersOfSession, mustLogIn, renewSession, session } from "./session.ts";

/** connected is false while the server does not respond. */
export const connected = signal(true);

/** ServerError is an error that the server has returned. */
export class ServerError extends Error {
  /** class is the kind of error, for example "exhausted" or "aborted". */
  readonly class: string;
  /** line and column are the place in the text of the request, from 1; 0 if the server names none. */
  readonly line: number;
  readonly column: number;

  constructor(message: string, details: { class?: string; line?: number; column?: number } = {}) {
    super(message);
    this.class = details.class ?? "";
    this.line = details.line ?? 0;
    this.column = details.column ?? 0;
  }
}

/** LostConnection means that no response has arrived. */
export class LostConnection extends Error {
  constructor() {
    super(`no response from ${location.host}`);
  }
}

export interface Request {
  method?: string;
  type?: string; // content type of the body
  body?: string | Blob;
  signal?: AbortSignal;
  keepData?: boolean; // returns a response that has data besides errors
}

/** send sends a request and returns the JSON response. It throws a ServerError, a LostConnection, or an AbortError. */
export async function send<T>(path: string, request: Request = {}): Promise<T> {
  let response = await fetchOnce(path, request);
  let body = await readJSON(response);
  if (isUnknownUser(response, body) && !path.startsWith("/v1/") && (await renewSession())) {
    response = await fetchOnce(path, request);
    body = await readJSON(response);
  }
  if (isUnknownUser(response, body) && !session.value) mustLogIn.value = true;
  const failure = errorOf(body) ?? statusError(response, body);
  if (failure && !(request.keepData && (body as { data?: unknown }).data)) throw failure;
  return body as T;
}

async function fetchOnce(path: string, request: Request): Promise<Response> {
  const headers = path.startsWith("/v1/") ? await headersOfOperator() : headersOfSession();
  if (request.type) headers["Content-Type"] = request.type;
  const method = request.method ?? (request.body === undefined ? "GET" : "POST");
  try {
    const response = await fetch(path, { method, headers, body: request.body, signal: request.signal });
    connected.value = true;
    return response;
  } catch (error) {
    if (request.signal?.aborted) throw error;
    connected.value = false;
    throw new LostConnection();
  }
}

const rawJSON = (text: string) => (JSON as unknown as { rawJSON(text: string): unknown }).rawJSON(text);

// Makes JSON.stringify write the digits of a bigint.
Object.defineProperty(BigInt.prototype, "toJSON", {
  value(this: bigint) {
    return rawJSON(String(this));
  },
});

/** keepDigits returns a bigint for an integer that a number would round. */
function keepDigits(_: string, value: unknown, { source = "" } = {}): unknown {
  return typeof value === "number" && !Number.isSafeInteger(value) && /^-?\d+$/.test(source) ? BigInt(source) : value;
}

/** WholeFloat is a float such as 1.0, which a number would show as an integer. */
class WholeFloat extends Number {
  constructor(private readonly source: string) {
    super(source);
  }
  override toString() {
    return this.source;
  }
  toJSON() {
    return rawJSON(this.source);
  }
}

/** keepTypes is like keepDigits, and also keeps floats apart from integers. */
function keepTypes(key: string, value: unknown, { source = "" } = {}): unknown {
  return Number.isInteger(value) && /[.e]/.test(source) ? new WholeFloat(source) : keepDigits(key, value, { source });
}

async function readJSON(response: Response): Promise<unknown> {
  const text = await response.text();
  try {
    const path = new URL(response.url).pathname;
    if (path === "/cypher" && /\d{16}|\d\.0\b|\de\+/.test(text)) return JSON.parse(text, keepTypes);
    const mayRound = /^\/(query|mutate|graphql)/.test(path) && /\d{16}/.test(text);
    return text === "" ? {} : JSON.parse(text, mayRound ? keepDigits : undefined);
  } catch {
    return { errors: [{ message: text.slice(0, 1000) }] };
  }
}

interface Failure {
  errors?: {
    message: string;
    extensions?: { class?: string; line?: number; column?: number };
    locations?: { line: number; column: number }[]; // from GraphQL
  }[];
}

function errorOf(body: unknown): ServerError | undefined {
  const { errors } = (body ?? {}) as Failure;
  return errors?.[0] && new ServerError(errors.map((e) => e.message).join("\n"), { ...errors[0].locations?.[0], ...errors[0].extensions });
}

/** statusError returns the error of a response with a status that is not 200. The API for operators sends its class and text. */
function statusError(response: Response, body: unknown): ServerError | undefined {
  if (response.ok) return undefined;
  const { code, message } = (body ?? {}) as { code?: string; message?: string };
  return new ServerError(message ?? `the server returned status ${response.status}`, { class: code });
}

function isUnknownUser(response: Response, body: unknown): boolean {
  const error = errorOf(body) ?? statusError(response, body);
  return error?.class === "unauthenticated";
}
