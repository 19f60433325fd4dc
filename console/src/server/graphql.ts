// Requests to the GraphQL API, and its types.
import { signal } from "../../lib/preact.js";
import { ServerError, send } from "./http.ts";

export interface Input {
  name: string;
  description?: string;
  type: string; // as in a schema, such as [Boat!]
}

export interface Field extends Input {
  args: Input[];
}

/** Type is an object, an interface, a union, an input, an enumeration or a scalar. */
export interface Type {
  name: string;
  kind: string;
  description?: string;
  fields: Field[]; // also those of inputs
  values: string[]; // of an enumeration
  possible: string[]; // types that a union or an interface can have
}

export interface API {
  types: Map<string, Type>;
  roots: Record<string, string | undefined>; // types of query, mutation and subscription
}

/** api describes the GraphQL API. It is undefined until loadAPI has ended, and null if the database has no GraphQL schema. */
export const api = signal<API | null | undefined>(undefined);

interface TypeName {
  kind: string;
  name: string | null;
  ofType?: TypeName;
}

type Raw<T> = Omit<T, "type" | "args"> & { type: TypeName; args?: Raw<Input>[] };
type RawType = {
  name: string;
  kind: string;
  description?: string;
  fields: Raw<Field>[] | null;
  inputFields: Raw<Input>[] | null;
  enumValues: { name: string }[] | null;
  possibleTypes: { name: string }[] | null;
};

interface Introspection {
  types: RawType[];
  queryType: { name: string };
  mutationType: { name: string } | null;
  subscriptionType: { name: string } | null;
}

const introspection = `{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    name kind description enumValues { name } possibleTypes { name }
    fields { name description type { ...T } args { name description type { ...T } } }
    inputFields { name description type { ...T } }
  }
} }
fragment T on __Type { kind name ofType { kind name ofType { kind name ofType { kind name } } } }`;

/** loadAPI reads the types of the API into api. */
export async function loadAPI(): Promise<void> {
  if ((await readSchema()) === "") {
    api.value = null;
    return;
  }
  const { data } = await runGraphQL(introspection);
  const { __schema: s } = data as { __schema: Introspection };
  api.value = {
    types: new Map(s.types.map((t) => [t.name, typeOf(t)])),
    roots: { query: s.queryType.name, mutation: s.mutationType?.name, subscription: s.subscriptionType?.name },
  };
}

function typeOf(t: RawType): Type {
  const input = (f: Raw<Input>): Input => ({ name: f.name, description: f.description, type: textOf(f.type) });
  return {
    name: t.name,
    kind: t.kind,
    description: t.description,
    fields: [...(t.fields ?? []), ...(t.inputFields ?? [])].map((f) => ({ ...input(f), args: (f.args ?? []).map(input) })),
    values: (t.enumValues ?? []).map((v) => v.name),
    possible: (t.possibleTypes ?? []).map((p) => p.name),
  };
}

function textOf(t: TypeName): string {
  if (t.kind === "NON_NULL") return `${textOf(t.ofType!)}!`;
  return t.kind === "LIST" ? `[${textOf(t.ofType!)}]` : t.name!;
}

export interface Answer {
  data: unknown;
  errors: { message: string }[];
  milliseconds: number;
}

/** runGraphQL runs an operation. A response can have both data and errors. Without data, it throws the errors. */
export async function runGraphQL(query: string, variables: unknown = {}): Promise<Answer> {
  const started = performance.now();
  const body = JSON.stringify({ query, variables });
  const answer = await send<Partial<Answer>>("/graphql", { body, type: "application/json", keepData: true });
  return { data: answer.data, errors: answer.errors ?? [], milliseconds: performance.now() - started };
}

/** readSchema returns the GraphQL schema of the database, or "". */
export async function readSchema(): Promise<string> {
  const body = JSON.stringify({ query: "{ getGQLSchema { schema } }" });
  const { data } = await send<{ data: { getGQLSchema: { schema: string } | null } }>("/admin", { body, type: "application/json" });
  return data.getGQLSchema?.schema ?? "";
}

/** proposeSchema returns a GraphQL schema for the types of the existing data. */
export const proposeSchema = async () => (await send<{ data: { schema: string } }>("/admin/schema/proposal")).data.schema;

/** writeSchema replaces the GraphQL schema. */
export async function writeSchema(text: string): Promise<void> {
  if (text.trim() === "") throw new ServerError("The schema is empty.");
  await send("/admin/schema", { body: text });
  await loadAPI();
}
