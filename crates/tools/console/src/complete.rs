//! Completion by Tab: tools, their options, and the names of topics, groups, configs and files.

use crate::call::Call;
use crate::hash_order::sorted;
use crate::options::specs;
use crate::shell::{BUILTINS, StringMap, command_name};
use crate::tools::{self, TOOLS};
use partitura_engine::base::BrokerId;
use partitura_engine::sim::World;
use partitura_engine::wire::unescape_entity_name;

/// The result of tab completion in the terminal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Completion {
    /// The text before the cursor, completed as far as it is certain.
    pub line: String,
    /// The words that could follow, if there are several.
    pub choices: Vec<String>,
}

/// Completes the last word of `line`, which is the text before the cursor.
pub(crate) fn complete(line: &str, world: &World, files: &StringMap) -> Completion {
    // Only the last command of the line matters. Of a list or a path, only the last part is completed: `prefix`.
    let command = line.rsplit(['|', ';', '&']).next().unwrap_or_default();
    let prefix = command.rsplit([' ', ',', '/']).next().unwrap_or_default();
    let before = &line[..line.len() - prefix.len()];
    // If the last word is a path, this is its folder.
    let path = before.rsplit([' ', ',']).next().unwrap_or_default();
    let finished_words = &command[..command.rfind(' ').unwrap_or(0)];
    let words: Vec<String> = finished_words.split_whitespace().map(str::to_owned).collect();
    // Skip a wrapper such as `docker exec NAME`. If no tool follows it yet, all words are skipped, so that the names of
    // the commands are offered.
    let tool = words.iter().position(|word| tools::find(command_name(word)).is_some());
    let is_in_container = words.len() > 2 && words.iter().any(|word| word == "exec");
    let start = tool.unwrap_or(if is_in_container { words.len() } else { 0 });
    let mut choices = sorted(candidates(&words[start..], path, world, files));
    choices.retain(|choice| choice.starts_with(prefix));

    // The choices are sorted, so what the first and the last have in common, all have.
    let first = choices.first().map_or(prefix, String::as_str);
    let last = choices.last().map_or(prefix, String::as_str);
    let common_prefix: String = first
        .chars()
        .zip(last.chars())
        .take_while(|(a, b)| a == b)
        .map(|(a, _)| a)
        .collect();
    // A space follows a unique match, unless a value or more of a path is still to come.
    let is_whole = choices.len() == 1 && !common_prefix.ends_with(['=', ':', '/']);
    let line = format!("{before}{common_prefix}{}", if is_whole { " " } else { "" });
    if choices.len() == 1 {
        // A unique match is in the line already, and is not listed.
        choices.clear();
    }
    Completion { line, choices }
}

fn list(words: &str) -> Vec<String> {
    words.split([' ', '|']).map(str::to_owned).collect()
}

/// The users with a password or a quota.
fn users(world: &World) -> impl Iterator<Item = String> {
    let entries = world.metadata().configs.all().iter();
    let names = entries.filter_map(|entry| entry.resource.strip_prefix("users/")?.split('/').next());
    names.filter(|name| !name.is_empty()).map(unescape_entity_name)
}

/// Returns the words that can follow `words`, the finished words of a command. `path` is the folder typed so far.
fn candidates(words: &[String], path: &str, world: &World, files: &StringMap) -> Vec<String> {
    // The first word is the name of a command.
    let Some((name, last)) = words.first().zip(words.last()) else {
        return TOOLS
            .iter()
            .map(|tool| tool.name.to_owned())
            .chain(list(BUILTINS))
            .collect();
    };
    let follows_redirection = matches!(last.as_str(), "<" | ">");
    let tool = if follows_redirection {
        None
    } else {
        tools::find(command_name(name))
    };
    // After a redirection or a command other than Kafka's tools, offer files. Only `act` takes actions.
    let Some(tool) = tool else {
        let actions = || list("crash: start: stop: pause: resume: rate: consumers: heal");
        return if name == "act" {
            actions()
        } else {
            files.keys().cloned().collect()
        };
    };

    let brokers = (1..=world.setup().brokers).map(BrokerId);
    let topics = || {
        world
            .metadata()
            .topics
            .values()
            .map(|topic| topic.name.to_string())
            .collect()
    };
    let has = |word: &str| words.iter().any(|given| given == word);
    // `spec.value` is the placeholder for the option's value in the help text, such as `FILE` or `a|b`.
    let spec = specs(tool.options).find(|spec| last.strip_prefix("--") == Some(spec.name));
    match (last.as_str(), spec.map_or("", |spec| spec.value)) {
        ("--bootstrap-server" | "-b", _) => brokers.map(Call::address).collect(),
        ("--topic" | "--topic-list" | "-t", _) => topics(),
        ("--entity-name", _) if has("topics") => topics(),
        ("--broker" | "--broker-id", _) => brokers
            .map(|broker| world.setup().broker_ids.of(broker).to_string())
            .collect(),
        ("--allow-principal" | "--deny-principal" | "--principal", _) => {
            users(world).map(|user| format!("User:{user}")).collect()
        }
        ("--command-config", _) => {
            let mut names = Vec::new();
            // Only a secured cluster offers a generated file for each user.
            if world.setup().broker.is_secured {
                names.extend(users(world).map(|user| format!("{user}.properties")));
            }
            names.extend(files.keys().cloned());
            names
        }
        ("--user", _) => users(world).collect(),
        ("--group", _) => tools::group_names(world),
        ("--entity-name", _) if has("groups") => tools::group_names(world),
        ("--transactional-id" | "--transactionalId", _) => world.transactions().map(|(id, _)| id.to_string()).collect(),
        ("--config" | "--add-config" | "--delete-config", _) => {
            let names = tools::config_names(has("groups") || has("--group"));
            names
                .map(|name| format!("{name}{}", if last == "--delete-config" { "" } else { "=" }))
                .collect()
        }
        // Each broker has its own folder, so only one path component is completed at a time.
        ("--files", _) => crate::data_folder::names_in(world, path),
        (_, "FILE") => files.keys().cloned().collect(),
        (_, choices) if choices.contains('|') => list(choices),
        // The option needs a value that cannot be guessed. One in brackets is optional, so another option may follow.
        (_, value) if !value.is_empty() && !value.starts_with('[') => Vec::new(),
        // Otherwise offer the tool's subcommands or options.
        _ => match tool.syntax.filter(|syntax| !syntax.commands.is_empty()) {
            Some(syntax) => syntax.words(words),
            None if tool.name == "kcat" => list("-b -t -L -P -C -Q -e -o -p -c -f -K -J"),
            // Options without a description are hidden, as in `--help`.
            None => specs(tool.options)
                .filter(|spec| !spec.about.is_empty())
                .map(|spec| format!("--{}", spec.name))
                .collect(),
        },
    }
}
