//! Parses the options of the tools with subcommands as argparse4j does.

use crate::call::Call;
use crate::options::{Options, only_item};
use crate::thrown::{Outcome, Stop};

/// The command-line syntax of a tool with subcommands. A usage string separates its parts with `|`, as in
/// `--topic TOPIC|[--status]`. Parts in brackets are optional.
pub(crate) struct Syntax {
    /// The program's name in messages.
    pub(crate) program: &'static str,
    /// The usage string of the tool: its global options, and where the subcommand goes.
    pub(crate) usage: &'static str,
    /// The options that the usage message of a subcommand shows before the subcommand's name.
    pub(crate) before: &'static str,
    /// The name and the usage string of each subcommand.
    pub(crate) commands: &'static [(&'static str, &'static str)],
}

/// The column at which a usage message wraps. `INDENT` is the indentation of its continuation lines.
const WIDTH: usize = 75;
const INDENT: usize = 29;

/// The options of a usage: name without dashes, whether it takes a value, and whether it is required.
fn options(usage: &'static str) -> impl Iterator<Item = (&'static str, bool, bool)> {
    usage.split('|').filter_map(|part| {
        let option = part.trim_matches(['[', ']', '(', ')', ' ', '¦']).strip_prefix("--")?;
        let name = option.split(' ').next()?;
        let takes_value = name != option;
        let is_required = part.starts_with('-') && !part.ends_with(')');
        Some((name, takes_value, is_required))
    })
}

impl Syntax {
    /// An empty syntax, for a tool that has no subcommands and parses its own arguments.
    pub(crate) const OWN: Self = Self {
        program: "",
        usage: "",
        before: "",
        commands: &[],
    };

    /// Parses the arguments into `call.options`, and returns the name of the subcommand. On an error, prints the usage
    /// and exits.
    pub(crate) fn parse(&self, call: &mut Call) -> Outcome<&'static str> {
        // The name and the usage string of the subcommand, once it is read.
        let mut command = None::<(&'static str, &'static str)>;
        let mut given = Options::default();
        let mut words = call.words.iter().skip(1);
        while let Some(word) = words.next() {
            let fail = |message: &str| Err(self.error(call, command, message));
            // A word that is not an option must be the subcommand, of which there is only one.
            let Some(option) = word.strip_prefix("--") else {
                match self.commands.iter().find(|(name, _)| name == word) {
                    Some(found) if command.is_none() => command = Some(*found),
                    _ if command.is_some() || word.starts_with('-') => {
                        return fail(&format!("unrecognized arguments: '{word}'"));
                    }
                    _ => {
                        let names: Vec<&str> = self.commands.iter().map(|(name, _)| *name).collect();
                        return fail(&format!(
                            "invalid choice: '{word}' (choose from '{}')",
                            names.join("', '")
                        ));
                    }
                }
                continue;
            };

            let (option, value) = option
                .split_once('=')
                .map_or((option, None), |(name, value)| (name, Some(value)));
            // The known options are the tool's, or after a subcommand that one's: each with its name, whether it takes
            // a value, and whether it is required. A unique prefix is enough to name one.
            let known = || options(command.map_or(self.usage, |(_, usage)| usage));
            let abbreviated = only_item(known().filter(|(name, ..)| name.starts_with(option)));
            let Some((name, takes_value, _)) = known().find(|(name, ..)| *name == option).or(abbreviated) else {
                let plain = |name: &str| name.replace('-', "").to_ascii_lowercase();
                let meant = known().find(|(name, ..)| plain(name) == plain(option));
                let hint = meant.map_or(String::new(), |(name, ..)| format!("\n\nDid you mean:\n\t--{name}"));
                return fail(&format!("unrecognized arguments: '{word}'{hint}"));
            };
            let value = match value {
                None if takes_value => words.next().cloned(),
                value => value.map(str::to_owned),
            };
            if takes_value && value.is_none() {
                return fail(&format!("argument --{name}: expected one argument"));
            }
            // The last value of an option wins, except that `--feature` can be repeated.
            given.0.retain(|(earlier, _)| *earlier != name || name == "feature");
            given.0.push((name, value));
        }

        let Some((name, usage)) = command else {
            return Err(self.error(call, None, "too few arguments"));
        };
        // Check the required options of the subcommand, and then those of the tool.
        for (subcommand, usage) in [(command, usage), (None, self.usage)] {
            if let Some((missing, ..)) = options(usage).find(|(name, _, is_required)| *is_required && !given.has(name))
            {
                return Err(self.error(call, subcommand, &format!("argument --{missing} is required")));
            }
        }
        call.options = given;
        Ok(name)
    }

    /// Prints the usage of the tool or of a subcommand, and a message.
    /// `command` has the name and the usage string of the subcommand, if there is one.
    pub(crate) fn error(&self, call: &Call, command: Option<(&str, &str)>, message: &str) -> Stop {
        // A usage string has parts separated by `|`, and a line wraps only between parts. `before` has the tool's
        // options that precede a subcommand.
        let parts = match command {
            Some((name, usage)) => format!("{}|{name} [-h]|{usage}", self.before),
            None => format!("[-h]|{}", self.usage),
        };
        let mut line = format!("usage: {}", self.program);
        for part in parts.split('|').filter(|part| !part.is_empty()) {
            if line.len() + 1 + part.len() > WIDTH {
                call.err(&line);
                // The space before the next part completes the indentation.
                line = " ".repeat(INDENT - 1);
            }
            // `¦` stands for a `|` that is printed, because `|` separates the parts.
            line = line + " " + &part.replace('¦', "|");
        }
        call.err(&format!("{line}\n{}: error: {message}", self.program));
        Stop::Exit(1)
    }

    /// Returns the candidates for tab completion: the options of the subcommand in `typed`, or else the global options
    /// and all subcommands.
    pub(crate) fn words(&self, typed: &[String]) -> Vec<String> {
        let command = self
            .commands
            .iter()
            .find(|(name, _)| typed.iter().any(|word| word == name));
        let names = options(command.map_or(self.usage, |(_, usage)| usage)).map(|(name, ..)| format!("--{name}"));
        if command.is_some() {
            return names.collect();
        }
        names
            .chain(self.commands.iter().map(|(name, _)| (*name).to_owned()))
            .collect()
    }
}
