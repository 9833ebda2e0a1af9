//! Resolves the command to run, which may be wrapped in `sudo`, `docker exec` or `bash -c`.

use super::containers::{self, is_container_tool};
use super::pasted::mend_dashes;
use super::program::quoted;
use super::{Input, MAX_NUMBERS, Program, Session, advice, assignment, builtin, find_file};
use crate::tools;
use partitura_engine::setup::decimal::parse_seconds;
use partitura_engine::sim::World;

/// How the shell should run a command, after removing one wrapper such as `sudo` or `docker exec`.
#[derive(Debug)]
pub(crate) enum Launch {
    /// Run this command line. The first word is the command's name, without a directory.
    Command(Vec<String>),
    /// Print the hint, if there is one, and then run the program.
    Program(Program, Option<String>),
    /// Run these words in the container or on the host with that name.
    Inside(String, Vec<String>),
    /// The command opens an interactive shell.
    Shell,
    /// Print this hint, and exit with this status.
    Note(String, i32),
    /// The command is not implemented, for this reason.
    Refusal(String),
}

const SHELLS: &str = "bash sh zsh ash dash cmd powershell pwsh source .";
/// Wrapper commands, which run the command that follows their own options.
const PREFIXES: &str = "sudo env exec time nohup winpty wsl command call start stdbuf nice microk8s minikube k3s";

pub(super) fn is_among(name: &str, names: &str) -> bool {
    names.split(' ').any(|known| known == name)
}

/// Returns a command's name without its directory and its `.sh`, `.bat` or `.exe` extension.
pub(crate) fn command_name(word: &str) -> &str {
    let name = word.rsplit(['/', '\\']).next().unwrap_or(word);
    let ending = [".sh", ".bat", ".exe"]
        .into_iter()
        .find_map(|ending| name.strip_suffix(ending));
    ending.unwrap_or(name)
}

/// Whether the terminal knows a command by this word.
pub(super) fn is_command(word: &str) -> bool {
    let name = command_name(word);
    let lists = [
        SHELLS,
        PREFIXES,
        Session::COMMANDS,
        "timeout watch xargs ssh su printenv",
    ];
    tools::find(name).is_some()
        || builtin(name).is_some()
        || is_container_tool(name)
        || lists.iter().any(|names| is_among(name, names))
        || advice(name).is_some()
}

/// Decides how to run a command, removing at most one wrapper such as `sudo` or `docker exec`. `words` must not be
/// empty.
pub(crate) fn launch(words: Vec<String>, input: Option<&Input>, session: &Session, world: &World) -> Launch {
    let name = command_name(&words[0]).to_owned();
    // Text from a web page can have typographic dashes in place of `--`. The arguments of these commands stay as given.
    let mut words = if is_among(&name, "echo printf [ [[ test") {
        words
    } else {
        // After a dash, these three words are options such as `--time`, and never commands.
        mend_dashes(words, |next| is_command(next) && !is_among(next, "command time group"))
    };
    let rest = &words[1..];
    // The words from the first known command on.
    let from_command = || {
        rest.iter()
            .position(|word| is_command(word))
            .map(|first| &rest[first..])
    };
    match &*name {
        "env" | "printenv" if rest.is_empty() => {
            let lines: Vec<String> = session
                .variables
                .iter()
                .map(|(name, value)| format!("{name}={value}"))
                .collect();
            Launch::Command(vec!["echo".to_owned(), lines.join("\n")])
        }
        // Skip the user and the options before `-c`.
        "su" => shell(
            &rest[rest.iter().position(|word| word == "-c").unwrap_or(rest.len())..],
            input,
            session,
        ),
        _ if is_among(&name, SHELLS) => shell(rest, input, session),
        _ if is_container_tool(&name) => containers::launch(&name, rest, &session.names, world),
        // A wrapper such as `sudo` runs the command after its options. Without a command, it opens an interactive
        // shell.
        _ if is_among(&name, PREFIXES) => {
            let inner = from_command().unwrap_or(rest);
            let before = &rest[..rest.len() - inner.len()];
            let assignments = before.iter().filter(|word| assignment(word).is_some());
            if inner.first().is_some_and(|word| !word.starts_with('-')) {
                again(&Vec::from_iter(assignments.chain(inner).cloned()))
            } else {
                Launch::Shell
            }
        }
        // Skip the options and the host. The remote command can be one quoted word.
        "ssh" => {
            let first = rest
                .iter()
                .position(|word| word.split(' ').next().is_some_and(is_command));
            first.map_or(Launch::Shell, |first| {
                Launch::Program(Program::once(&rest[first..].join(" ")), None)
            })
        }
        // `test …` means `[ … ]`. It is not among the known commands, because many topics and pods have this name.
        "test" => Launch::Command([&["[".to_owned()], rest, &["]".to_owned()]].concat()),
        "timeout" => timeout(rest),
        "watch" => watch(rest),
        "xargs" => with_input(input, |text| xargs(rest, text)),
        "kafka-run-class" if let Some(tool) = rest.first().and_then(|class| tools::with_class(class)) => {
            Launch::Command([&[tool.to_owned()], &rest[1..]].concat())
        }
        // A path such as `./setup.sh` runs one of the user's files as a script.
        _ if !is_command(&name)
            && words[0].contains('/')
            && let Some(text) = find_file(&session.files, &words[0]) =>
        {
            Launch::Program(Program::once(text), None)
        }
        _ => {
            words[0] = name;
            Launch::Command(words)
        }
    }
}

/// Runs the words inside a wrapper as a command of their own, which may have a wrapper too.
fn again(words: &[String]) -> Launch {
    Launch::Program(Program::once(&quoted(words)), None)
}

/// Reads the input, and makes commands of it.
fn with_input(input: Option<&Input>, make: impl FnOnce(&str) -> Launch) -> Launch {
    Input::read(input).map_or_else(|why| Launch::Refusal(why.to_owned()), make)
}

/// Decides what a shell such as `bash` runs: the text after `-c`, a file, or standard input.
fn shell(rest: &[String], input: Option<&Input>, session: &Session) -> Launch {
    // `-c` can be one of a few combined letters, as in `-lc`. The other forms are those of `cmd` and PowerShell.
    let is_command_option = |word: &String| {
        let is_short = word.starts_with('-') && !word.starts_with("--") && word.contains('c') && word.len() <= 5;
        is_short || is_among(&word.to_ascii_lowercase(), "/c /k -command")
    };
    let options = rest
        .iter()
        .take_while(|word| word.starts_with('-') || is_command_option(word));
    let (options, rest) = rest.split_at(options.count());
    match (rest.first(), input) {
        // `bash -c COMMAND ARGUMENTS` without quotes: run it all. A real shell would drop the arguments, but that is
        // never meant.
        (Some(first), _) if is_command(first) && !first.contains(char::is_whitespace) => again(rest),
        (Some(text), _) if options.iter().any(is_command_option) => Launch::Program(Program::once(text), None),
        // The word names a script. A shell exits with 127 if it cannot find one.
        (Some(name), _) => match find_file(&session.files, name) {
            Some(text) => Launch::Program(Program::once(text), None),
            None => Launch::Note(format!("This terminal has no file {name}. Paste its commands."), 127),
        },
        (None, Some(_)) => with_input(input, |text| Launch::Program(Program::once(text).made_of_input(), None)),
        (None, None) => Launch::Shell,
    }
}

/// Handles `timeout [OPTIONS] SECONDS COMMAND`. The options are ignored.
fn timeout(rest: &[String]) -> Launch {
    let seconds = |word: &String| parse_seconds(word.trim_end_matches('s')).ok();
    let is_option_value = |at: usize| at > 0 && is_among(&rest[at - 1], "-k --kill-after -s --signal");
    // The first other word that is a duration ends the options, and the command follows it.
    let mut words = rest.iter().enumerate().filter(|(at, _)| !is_option_value(*at));
    match words.find_map(|(at, word)| Some((at, seconds(word)?))) {
        Some((at, time_us)) => {
            let mut program = Program::once(&quoted(&rest[at + 1..]));
            program.timeout_us = Some(time_us);
            Launch::Program(program, None)
        }
        // `timeout` exits with 125 if it fails itself.
        None => Launch::Note("Write timeout SECONDS COMMAND.".to_owned(), 125),
    }
}

/// Turns `watch [-n SECONDS] COMMAND` into an endless loop of the command and a `sleep`. Other options are ignored.
fn watch(mut rest: &[String]) -> Launch {
    // The default interval of the real `watch`.
    let mut seconds = "2";
    while let [option, after @ ..] = rest
        && option.starts_with('-')
    {
        rest = after;
        // The value is the next word, or attached as in `-n5` and `--interval=5`.
        match (option.strip_prefix("--interval").or(option.strip_prefix("-n")), after) {
            (Some(""), [value, after @ ..]) => {
                seconds = value;
                rest = after;
            }
            (Some(value), _) => seconds = value.trim_start_matches('='),
            _ => {}
        }
    }
    if rest.is_empty() || !parse_seconds(seconds).is_ok_and(|time_us| (100_000..=3_600_000_000).contains(&time_us)) {
        return Launch::Note(
            "Write watch -n SECONDS COMMAND, with 0.1 to 3600 seconds.".to_owned(),
            1,
        );
    }
    let note = format!("watch prints the command's output every {seconds} s, one below the other. Ctrl-C ends it.");
    Launch::Program(
        Program::forever(&format!("{}\nsleep {seconds}", rest.join(" "))),
        Some(note),
    )
}

/// Builds the commands that `xargs` runs for the items in `input`. `rest` has its options, and then the command.
fn xargs(mut rest: &[String], input: &str) -> Launch {
    let mut placeholder = None;
    let mut per_command = usize::MAX;
    let mut by_lines = false;
    while let [option, after @ ..] = rest
        && let Some(letters) = option.strip_prefix('-')
    {
        rest = after;
        let (letter, mut value) = letters.split_at(letters.ceil_char_boundary(1));
        // The value is either attached, as in `-n1`, or the next word.
        if let ("I" | "n" | "L" | "P", "", [next, after @ ..]) = (letter, value, rest) {
            value = next;
            rest = after;
        }
        match (letter, value.parse()) {
            // `-I` runs one command for each line, with the line in place of a placeholder.
            ("I" | "i", _) => {
                placeholder = Some(if value.is_empty() { "{}" } else { value });
                per_command = 1;
                by_lines = true;
            }
            // `-n` limits the words of one command, and `-L` its lines.
            ("n" | "L", Ok(count @ 1..)) => {
                per_command = count;
                by_lines |= letter == "L";
            }
            // These options are accepted, but have no effect.
            ("r" | "t" | "P", _) => {}
            _ => return Launch::Refusal(format!("This xargs has no {option}. It has -I, -n and -L.")),
        }
    }

    if input.contains(['\'', '"', '\\']) {
        return Launch::Refusal("This xargs takes no quotes or backslashes. Write while read -r line.".to_owned());
    }
    let items = input.split(|next: char| next == '\n' || !by_lines && next.is_whitespace());
    let items: Vec<&str> = items.map(str::trim).filter(|item| !item.is_empty()).collect();
    let command_bytes = rest.iter().map(String::len).sum::<usize>();
    // The product bounds the size of all commands together, because each can repeat the whole input.
    if items.len() > MAX_NUMBERS || command_bytes.saturating_mul(input.len()) > 100_000_000 {
        return Launch::Note(
            "That is too much for this xargs. It takes 10,000 short items.".to_owned(),
            1,
        );
    }

    let command = |items: &[&str]| {
        let mut words = if rest.is_empty() {
            vec!["echo".to_owned()]
        } else {
            rest.to_vec()
        };
        match placeholder {
            Some(placeholder) => words
                .iter_mut()
                .for_each(|word| *word = word.replace(placeholder, items[0])),
            None => words.extend(items.iter().flat_map(|item| item.split_whitespace()).map(str::to_owned)),
        }
        quoted(&words)
    };
    Launch::Program(
        Program::from_texts(items.chunks(per_command).map(command)).made_of_input(),
        None,
    )
}
