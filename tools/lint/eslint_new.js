// Runs ESLint, and reports the findings in lines that are newer than a commit. In the root of the repository, run:
//
//   node tools/lint/eslint_new.js COMMIT
import { execFileSync } from "node:child_process";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { ESLint } from "eslint";

const patterns = ["*.js", "*.mjs", "*.cjs", "*.jsx", "*.ts", "*.tsx"];

function git(...args) {
  return execFileSync("git", ["-c", "core.quotePath=false", ...args, "--", ...patterns], { encoding: "utf8", maxBuffer: 1 << 28 });
}

// newLines returns the ranges [first, last] of the lines that were added or changed since the commit, by file.
function newLines(commit) {
  const files = new Map();
  let ranges;
  for (const line of git("diff", "--unified=0", "--find-renames", "--no-color", "--no-ext-diff", "--dst-prefix=b/", commit).split("\n")) {
    const hunk = /^@@ \S+ \+(\d+)(?:,(\d+))? @@/.exec(line);
    if (line.startsWith("+++ ")) ranges = [];
    if (line.startsWith("+++ b/")) files.set(line.slice("+++ b/".length).trimEnd(), ranges);
    if (hunk) ranges.push([Number(hunk[1]), Number(hunk[1]) + Number(hunk[2] ?? 1) - 1]);
  }
  for (const file of git("ls-files", "--others", "--exclude-standard").split("\n")) {
    if (file) files.set(file, [[1, Infinity]]);
  }
  return files;
}

const files = newLines(process.argv[2]);
const eslint = new ESLint({ overrideConfigFile: fileURLToPath(new URL("eslint.config.js", import.meta.url)), warnIgnored: false });
for (const result of files.size > 0 ? await eslint.lintFiles([...files.keys()]) : []) {
  const file = relative(".", result.filePath);
  for (const m of result.messages) {
    if (m.fatal || files.get(file).some(([first, last]) => first <= m.line && m.line <= last)) {
      console.log(`${file}:${m.line}:${m.column}: ${m.message} (${m.ruleId ?? "eslint"})`);
      process.exitCode = 1;
    }
  }
}
