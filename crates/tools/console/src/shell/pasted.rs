//! Cleans up a command that was pasted from a web page: prompts, typographic dashes, and the line continuations of
//! other shells.

use super::pattern;
use regex_lite::Regex;
use std::sync::LazyLock;

/// Matches a shell prompt at the start of a line: `$ `, `> `, `[root@host kafka]# `, `me@host:~$ `, `bash-5.1$ `,
/// `/opt/kafka $ `, `PS C:\kafka> `.
static PROMPT: LazyLock<Regex> = LazyLock::new(|| {
    let prompts = [
        r"➜  [\w.~-]+( git:\S+)?( ✗)? ",
        r"[$%❯➜λ]>? ",
        r">+",
        r"\[[^\]]*@[^\]]*\] ?[$#]",
        r"(I have no name!|[\w.-]+)@[\w.-]+([: ][^\s$#]*)? ?[$#%] ",
        r"([\w.-]+:)?[/~][\w./-]* ?[$#] ",
        r"(ba)?sh-[\d.]+[$#]",
        r"(PS )?[A-Za-z]:\\[\w.\\-]*>",
        r"PS [^>]*> ",
    ];
    pattern(&format!(r"^(\(\w+\) )?({})\s*", prompts.join("|")))
});

const DASHES: [char; 7] = ['-', '‐', '‑', '‒', '–', '—', '−'];

/// The first line of a command without the prompt before it.
pub(crate) fn without_prompt(line: &str) -> String {
    let line = line.replace(['\u{200b}', '\u{feff}'], "");
    PROMPT.replace(line.trim_start(), "").into_owned()
}

/// Appends a continuation line to a command, without the `> ` prompt that a pasted transcript has before it.
pub(crate) fn joined_lines(before: &str, line: &str) -> String {
    let option = line
        .strip_prefix('>')
        .filter(|rest| rest.trim_start().starts_with(DASHES));
    let is_continued = before.trim_end().ends_with(['\\', '`', '^']);
    let line = if is_continued { option.unwrap_or(line) } else { line };
    format!("{before}\n{line}")
}

/// Whether the backslashes of a word separate folders, as in `.\bin\windows\kafka-topics.bat`.
pub(super) fn is_windows_path(word: &str) -> bool {
    static PATH: LazyLock<Regex> = LazyLock::new(|| {
        pattern(r"^(\.{1,2}|[A-Za-z]:|%\w+%)\\[\w.]|\\kafka-[a-z]|\\[\w-]+\.(bat|properties|json|txt|log)$")
    });
    word.contains('\\') && PATH.is_match(word)
}

/// Turns a blog's typographic dashes back into ASCII: `–topic` and `— topic` become `--topic`. A lone dash stays a
/// separate `--` if `is_command` accepts the next word.
pub(super) fn mend_dashes(words: Vec<String>, is_command: fn(&str) -> bool) -> Vec<String> {
    let mut mended = Vec::new();
    let mut words = words.into_iter().peekable();
    while let Some(word) = words.next() {
        let (name, value) = word.split_at(word.find('=').unwrap_or(word.len()));
        // The first of `DASHES` is the ASCII one, so the name must have one of the others.
        let is_typographic = name.starts_with(DASHES) && name.contains(&DASHES[1..]) && !name.contains(' ');
        if !is_typographic {
            mended.push(word);
            continue;
        }
        let name = name.trim_start_matches(DASHES).replace(DASHES, "-");
        mended.push(match name.len() {
            // The dash stands alone, so the next word is the name of its option.
            0 => format!("--{}", words.next_if(|next| !is_command(next)).unwrap_or_default()),
            1 => format!("-{name}{value}"),
            // These are two short options, as in `docker exec -it`.
            _ if matches!(&*name, "it" | "ti") => format!("-{name}"),
            _ => format!("--{name}{value}"),
        });
    }
    mended
}
