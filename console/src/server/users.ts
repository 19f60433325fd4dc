// The users and groups of the namespace in which the user is logged in.
import { send } from "./http.ts";
import { session } from "./session.ts";

export interface Directory {
  users: { name: string; groups?: { name: string }[] }[];
  groups: { name: string; rules?: { predicate: string; permission: number }[] }[];
}

const admin = async <T>(query: string, variables: object = {}) =>
  (await send<{ data: T }>("/admin", { type: "application/json", body: JSON.stringify({ query, variables }) })).data;

/** fetchDirectory returns what the user may see of the users and groups, or null without access control. */
export const fetchDirectory = async () =>
  session.value
    ? admin<Directory>("{ users: queryUser { name groups { name } } groups: queryGroup { name rules { predicate permission } } }")
    : null;

type Kind = "User" | "Group";

export const add = (kind: Kind, input: object) =>
  admin(`mutation ($input: [Add${kind}Input!]!) { add${kind}(input: $input) { __typename } }`, { input: [input] });

/** update applies a patch, which has the field set or remove. */
export const update = (kind: Kind, name: string, patch: object) =>
  admin(`mutation ($input: Update${kind}Input!) { update${kind}(input: $input) { __typename } }`, {
    input: { filter: { name: { eq: name } }, ...patch },
  });

export const remove = (kind: Kind, name: string) =>
  admin(`mutation ($name: String!) { delete${kind}(filter: { name: { eq: $name } }) { msg } }`, { name });
