// What the console needs of a query in either language.
import { effectOf, isCypher, parameterNames, titleOf as cypherTitle } from "../cypher/read.ts";
import { isMutation as isDQLMutation, parametersOf as dqlVariables, titleOf as dqlTitle } from "../dql/read.ts";

/** titleOf returns the name of a query in tabs and in the history. */
export const titleOf = (text: string) => (isCypher(text) ? cypherTitle(text) : dqlTitle(text));

/** isMutation reports whether a text changes data, and gets a preview. */
export const isMutation = (text: string) => (isCypher(text) ? effectOf(text) === "writes" : isDQLMutation(text));

/** parametersOf returns the variables that a DQL query declares, or the parameters that a Cypher statement uses. */
export function parametersOf(text: string): ReturnType<typeof dqlVariables> {
  if (!isCypher(text)) return dqlVariables(text);
  return parameterNames(text).map((name) => ({ name, type: "JSON or text", initial: "", required: true }));
}
