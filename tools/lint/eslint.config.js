// The rules for JavaScript and TypeScript. Paths are relative to the root of the repository.
import js from "@eslint/js";
import globals from "globals";
import typescript from "typescript-eslint";

export default [
  { ignores: ["console/dist/", "console/lib/"] },
  js.configs.recommended,
  ...typescript.configs.recommended,
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  {
    files: ["console/src/**/*.{ts,tsx}"],
    languageOptions: { parserOptions: { projectService: true } },
    rules: {
      "@typescript-eslint/await-thenable": "error",
      "@typescript-eslint/no-floating-promises": "error",
    },
  },
  // tsc finds unused names in the console, and knows those that JSX uses.
  { files: ["console/**/*.{ts,tsx}"], rules: { "@typescript-eslint/no-unused-vars": "off" } },
];
