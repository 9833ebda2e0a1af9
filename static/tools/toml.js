// Writes the fields of a lesson as TOML, laid out like the files in `scenarios`. Unlike a general writer, it tells
// which field each line holds, so that the editor can show a mistake at its field.

/** Fields that get a line in [brackets]. */
const SECTIONS = ["settings", "topic", "group", "script", "step", "step.ask", "variant", "terms"];

const isTable = (value) => typeof value === "object" && !Array.isArray(value) && !("#" in value);
const isTables = (value) => Array.isArray(value) && value.length > 0 && value.every(isTable);
const entries = (table) => Object.entries(table).filter(([, value]) => value != null);
const quoted = (text) => JSON.stringify(text).replaceAll("\x7f", "\\u007f");
const key = (name) => (/^[\w-]+$/.test(name) ? name : quoted(name));

function inline(value) {
  if (typeof value === "string") return quoted(value);
  if (Array.isArray(value)) return `[${value.map(inline).join(", ")}]`;
  if (isTable(value)) return `{ ${entries(value).map(([name, inner]) => `${key(name)} = ${inline(inner)}`).join(", ")} }`;
  return String(value["#"] ?? value);
}

/** Returns `{ text, paths }`. `paths[0]` leads to the field of the first line, like `["step", 2, "title"]`. */
export function write(fields) {
  const [lines, paths] = [[], []];
  const add = (text, path) => {
    for (const line of text.split("\n")) {
      lines.push(line);
      paths.push(path);
    }
  };
  const pair = (name, value, path) => {
    if (isTable(value) && ["settings", "topic", "group"].includes(path[0])) {
      for (const [rest, inner] of entries(value)) pair(`${name}.${key(rest)}`, inner, path);
    } else if (isTables(value)) {
      add(`${name} = [`, path);
      value.forEach((item, index) => add(`  ${inline(item)},`, [...path, index]));
      add("]", path);
    } else if (typeof value === "string" && value.includes("\n") && !/''|[\0-\b\v-\x1f\x7f]/.test(value)) {
      add(`${name} = '''\n${value}'''`, path);
    } else {
      add(`${name} = ${inline(value)}`, path);
    }
  };
  const section = (table, prefix, path) => {
    const isSection = ([name, value]) => SECTIONS.includes(prefix + name) && (isTable(value) || isTables(value));
    for (const [name, value] of entries(table).filter((entry) => !isSection(entry))) pair(key(name), value, [...path, name]);
    const order = ([name]) => SECTIONS.indexOf(prefix + name);
    for (const [name, value] of entries(table).filter(isSection).sort((a, b) => order(a) - order(b))) {
      [value].flat().forEach((inner, index) => {
        const [head, deeper] = isTable(value) ? [prefix + name, [...path, name]] : [`[${prefix}${name}]`, [...path, name, index]];
        add(`\n[${head}]`, deeper);
        section(inner, `${prefix}${name}.`, deeper);
      });
    }
  };
  section(fields, "", []);
  return { text: `${lines.join("\n")}\n`, paths };
}
