//! Seeded lines from a grammar, run here and in Bash. The console prints the same, or refuses.

use super::Typist;
use partitura_console::{Prompt, Stream, Terminal};
use partitura_engine::base::Random;
use std::io::ErrorKind;
use std::process::{Command, Stdio};

const LINES: u64 = 1_500;

/// Each `§` stands for a word, and each `¶` for a command.
const COMMANDS: &[&str] = &[
    "echo § §",
    "echo §",
    "echo -n §; echo",
    r"echo -e 'a\tb\\c' §",
    r"echo -ne 'a\n'",
    r"echo -e 'a\x41'",
    r"printf '%s-%s\n' § § §",
    r"printf 'cust-%03d\n' 7 $n",
    r"printf '%-6s|%4s|%i%%\n' § § 3",
    r#"printf "%s%d\n" a 2"#,
    r"printf '%.2f %x\n' 1 255",
    r"printf '%d\n' 010",
    "v=§",
    "s=1",
    "n=$((n + 1))",
    "v+=x",
    "v=(a b)",
    "v=inner true",
    "export v=§",
    "unset v",
    "true",
    "false",
    "echo $?",
    "[ $n -lt 3 ]",
    r#"[ "$v" = a ]"#,
    "[[ a == a && b == c ]]",
    "¶; ¶",
    "¶ && ¶",
    "¶ || ¶",
    "¶\n¶",
    "! [ -z x ]",
    "( ¶ )",
    "{ ¶; }",
    "{ ¶; } | cat",
    "{ ¶; } | wc -l",
    "{ ¶; } > out.txt; cat out.txt",
    "echo § >> out.txt; cat out.txt",
    "> out.txt; cat out.txt",
    "echo § >&2",
    "echo § 3> out.txt",
    "echo § |& cat",
    "echo § | cat -n",
    "echo § | tr a b",
    "seq 3 | xargs echo",
    "seq -w 9 10",
    "echo k$(expr 1 + 1)",
    "grep -c . out.txt out.txt",
    "head -n1 out.txt out.txt",
    "wc -l out.txt",
    r#"echo "'a b' c" | xargs -n1 echo"#,
    r"printf '1\n2' | while read v; do echo $v; done",
    r"echo 'a\b' | while read v; do echo $v; done",
    r"echo 'a\b' | while read -r v; do echo $v; done",
    "seq 2 | while read v; do ¶; done",
    "seq 2 | while read v; do cat; done",
    "seq 2 | { ¶; cat; }",
    "seq 2 | { cat; cat; }",
    "seq 2 | { tee out.txt; xargs echo; }",
    "seq 2 | for v in a b; do wc -l; done",
    "seq 2 | { v=$(cat); echo $v; }",
    "seq 2 | echo $(cat)",
    "seq 2 > out.txt; { head -n1; cat; } < out.txt",
    "printf '' | awk '{s += $1} END {print s}'",
    "( exit 3 ); echo $?",
    "false || exit 4",
    "if ¶; then ¶; else ¶; fi",
    "if false; then ¶; elif true; then ¶; fi",
    "for v in § §; do ¶; done",
    "for v in a b; do\n¶\ndone",
    "for v in a b; do echo $v; break; done",
    "for ((i = 0; i < 2; i++)); do ¶; done",
    "while [ $n -lt 3 ]; do n=$((n + 1)); echo $n; done",
    r"printf ' a  b c \nd\n' | while read v s; do echo [$v] ${s:-none}; done",
    r#"printf ' a b\n' | while IFS= read -r v; do echo "[$v]"; done"#,
    "echo a,b | while IFS=, read v s; do echo $s; done",
    "f() { ¶; }",
    "f() {\n¶\n}",
    "function f\n{\n¶\n}",
    "case a in a) ¶;; esac",
    "case a in\na) echo one;;\nb) echo two;;\nesac",
    "((n++))",
    "let n=5",
    "eval echo a",
    "bash -c 'v=own; echo $v'",
    "bash -c 'echo $1' zero one",
    "env v=own bash -c 'echo $v'",
    "cat <<< §",
    "true; cat <<END\n$v `echo b` \\$ \\\\ \\\nc\nEND\ntrue",
    "true; cat <<-'END'\n\t$v\n\tEND\ntrue",
];

const WORDS: &[&str] = &[
    "a",
    "b-1",
    "$v",
    "$n",
    "\"$v\"",
    "'$v'",
    "\"a  b\"",
    "${v}x",
    "${v:-none}",
    "${v:-$n}",
    "${v:=set}",
    "${#v}",
    "${v%a}",
    "${v:1}",
    "$#",
    "\"$@\"",
    "$(echo §)",
    "\"$(¶)\"",
    "`echo b`",
    "$((n * 2 - 1))",
    "$((2 ** 3))",
    "$((n++))",
    "$((010 + 1))",
    "$[1 + 2]",
    "{1..3}",
    "{3..1}",
    "{01..03}",
    "k{1..2}",
    "{a,b}",
    "'{1..3}'",
    "{}",
    "*.txt",
    "*.none",
    "'*.txt'",
    "~",
    "~/a",
    r"a\ b",
    r"$'a\tb'",
    r"$'a\x41'",
    "a#b",
];

/// Draws from `choices`, and fills the gaps. At the depth 0, it draws only from the first two.
fn drawn(choices: &[&str], depth: u32, random: &mut Random) -> String {
    let count = if depth == 0 { 2 } else { choices.len() };
    let mut text = String::new();
    for next in choices[random.below(count as u32) as usize].chars() {
        match next {
            '§' => text += &drawn(WORDS, depth.saturating_sub(1), random),
            '¶' => text += &drawn(COMMANDS, depth.saturating_sub(1), random),
            _ => text.push(next),
        }
    }
    text
}

/// Returns the standard output and the exit status; `None` if the console refuses the text.
fn in_console(text: &str, typist: &mut Typist) -> Option<(String, i32)> {
    typist.terminal = Terminal::default();
    let terminal = &mut typist.terminal;
    text.lines().for_each(|line| terminal.enter(line));
    while terminal.is_busy() {
        terminal.poll(&mut typist.world);
    }
    assert_eq!(terminal.prompt(), Prompt::Command, "{text}");
    let output = terminal.take_output();
    if output.iter().any(|(stream, _)| *stream == Stream::Note) {
        assert!([1, 127].contains(&terminal.status()), "{text}");
        return None;
    }
    let printed = output.into_iter().filter(|(stream, _)| *stream == Stream::Out);
    Some((printed.map(|(_, text)| text).collect(), terminal.status()))
}

#[test]
fn a_line_prints_what_it_prints_in_bash_or_is_refused() {
    let folder = format!("{}/bash", env!("CARGO_TARGET_TMPDIR"));
    std::fs::create_dir_all(&folder).unwrap();
    let mut typist = Typist::new();
    let mut compared = 0;
    let mut wrong = Vec::new();
    for seed in 0..LINES {
        let command = drawn(COMMANDS, 3, &mut Random::named(seed, "line"));
        let text = format!("{{ v=a; n=1; echo old > out.txt\n{command}\necho \"$? $v $n\"; }}");
        let Some(own) = in_console(&text, &mut typist) else {
            continue;
        };
        let mut bash = Command::new("bash");
        bash.args(["-c", &text]).env("HOME", "/opt/kafka").current_dir(&folder);
        let real = match bash.stdin(Stdio::null()).output() {
            Err(error) if error.kind() == ErrorKind::NotFound => return,
            real => real.unwrap(),
        };
        let real = (String::from_utf8(real.stdout).unwrap(), real.status.code().unwrap());
        if own != real {
            wrong.push(format!("{command}\nhere {own:?}\nbash {real:?}\n"));
        }
        compared += 1;
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(compared > LINES / 3, "only {compared} lines are not refused");
}
