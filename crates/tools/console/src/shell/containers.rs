//! Emulates `docker`, `kubectl` and similar commands. A container is either a broker or a host on which the tools run.

use super::Program;
use super::launch::{Launch, command_name, is_among, is_command};
use crate::broker_names::BrokerNames;
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::sim::World;
use partitura_format::joined;

pub(super) const RUNS_ALREADY: &str = "The cluster runs already, so there is nothing to install or start. \
    Continue with the first command of Kafka, such as kafka-topics.";

/// The long options that take no value.
const SWITCHES: &str = "rm tty stdin interactive detach privileged init quiet no-deps no-TTY no-tty service-ports \
    read-only command attach force now wait all build remove-orphans use-aliases publish-all all-namespaces watch \
    follow";

/// The options of `exec` and `run` that are implemented, or that make no difference to a simulated cluster.
const OPTIONS_OF_EXEC: &str = "i t T u w v p e h l c n f q rm tty stdin interactive privileged init quiet no-deps no-TTY \
    no-tty service-ports read-only command attach build use-aliases publish-all env user workdir volume mount publish \
    hostname add-host network net link name label labels platform pull memory cpus entrypoint namespace container \
    context kubeconfig image image-pull-policy restart pod-running-timeout";

fn is_kubernetes(name: &str) -> bool {
    is_among(name, "kubectl oc")
}

pub(super) fn is_container_tool(name: &str) -> bool {
    is_kubernetes(name) || is_among(name, "docker docker-compose podman podman-compose nerdctl")
}

/// Skips the leading options and their values. `with_value` lists the letters of the short options that take a value.
fn skip_options<'w>(mut words: &'w [String], with_value: &str) -> &'w [String] {
    while let [option, rest @ ..] = words
        && option.starts_with('-')
    {
        let takes_value = match option.strip_prefix("--") {
            // A long option takes the next word, unless it has a value after `=` or is a known flag.
            Some(name) => !name.is_empty() && !name.contains('=') && !is_among(name, SWITCHES),
            // In a cluster such as `-itu`, the value is the next word only if its letter comes last.
            None => option.find(|letter| with_value.contains(letter)) == Some(option.len() - 1),
        };
        words = if takes_value {
            rest.get(1..).unwrap_or_default()
        } else {
            rest
        };
    }
    words
}

/// Decides what a command of the container tool `tool` means here. `arguments` are the words after its name.
pub(super) fn launch(tool: &str, arguments: &[String], names: &BrokerNames, world: &World) -> Launch {
    // Find the verb behind the global options, and behind `compose` or `container` with theirs. The letters are the
    // short options that take a value.
    let mut words = skip_options(arguments, "fpHcn");
    while words.first().is_some_and(|word| is_among(word, "compose container")) {
        words = skip_options(&words[1..], "fp");
    }
    let (verb, rest) = words.split_first().map_or(("", words), |(verb, rest)| (verb, rest));
    let has = |word: &str| rest.iter().any(|given| given == word);
    let is_of_pods = |kind: &String| is_among(kind.split('/').next().unwrap_or_default(), "pod pods po");
    // Whether the names are those of Kubernetes pods. Only `delete` and `get` deal with pods.
    let are_pods = matches!(verb, "delete" | "get");
    // A `Launch::Note` is a hint for the user and an exit status.
    match verb {
        "exec" | "run" | "rsh" | "debug" => inside(tool, verb, rest),
        "stop" | "kill" | "restart"
            if let Some(signal) = option_values(rest, "-s --signal").pop()
                && !(verb == "kill" && is_among(&signal, "9 KILL SIGKILL")) =>
        {
            Launch::Refusal(format!(
                "This {tool} {verb} has no --signal {signal}. Use kill, stop, pause or unpause."
            ))
        }
        "stop" | "kill" | "start" | "restart" | "pause" | "unpause" | "rm" => {
            control_brokers(verb, rest, are_pods, names, world)
        }
        // Kubernetes replaces a deleted pod, so its broker starts again.
        "delete" if rest.iter().any(is_of_pods) => {
            let action = if has("--force") { "kill-pod" } else { "restart" };
            control_brokers(action, rest, are_pods, names, world)
        }
        "ps" | "ls" => list(names, world, are_pods),
        "get" if rest.iter().any(is_of_pods) => list(names, world, are_pods),
        // `up` starts the named brokers, or else all that are stopped.
        "up" if !stopped(names, world).is_empty() => {
            let named = skip_options(rest, "t");
            let containers = if named.is_empty() {
                stopped(names, world)
            } else {
                named.to_vec()
            };
            control_brokers("start", &containers, are_pods, names, world)
        }
        "up" | "pull" | "build" | "network" | "volume" | "wait" | "create" | "port-forward" | "config" | "version" => {
            Launch::Note(RUNS_ALREADY.to_owned(), 0)
        }
        "cp" => Launch::Note("All containers share the files of this terminal.".to_owned(), 0),
        _ => {
            let line = match verb {
                "down" => "The cluster lasts as long as this run. docker stop kafka2 stops broker 2.",
                "logs" => "The brokers write no log files here. The timeline and the events say what they do.",
                "apply" => {
                    "Kubernetes is not simulated, and the cluster runs already. kafka-topics --create makes a topic."
                }
                "scale" | "rollout" => {
                    "The number of brokers is a setting of the run. docker restart kafka2 restarts one."
                }
                _ if is_kubernetes(tool) => "Kubernetes is not simulated. These work: exec, run, get pods, delete pod.",
                _ => "Docker is not simulated. These work: exec, run, ps, stop, kill, start, restart, pause, unpause.",
            };
            Launch::Note(line.to_owned(), 1)
        }
    }
}

/// Finds the container and the command to run in it, for `docker exec`, `kubectl run` and the like. `rest` has the
/// words after `verb`.
fn inside(tool: &str, verb: &str, rest: &[String]) -> Launch {
    // The letters are the short options that take a value.
    let Some((name, after)) = skip_options(rest, "euwvphlmcnf").split_first() else {
        return Launch::Note(format!("Write {tool} {verb} NAME COMMAND."), 1);
    };
    // `run` starts a new container, which is no broker's. The suffix `.svc` marks a pod, whose number counts from 0.
    let container = match (verb, is_kubernetes(tool)) {
        ("run", _) => String::new(),
        (_, true) => format!("{}.svc", command_name(name)),
        _ => name.clone(),
    };

    let entrypoint = option_values(rest, "--entrypoint").pop();
    // If `name` is an image, this is the tool that it is named after: `kcat` for `confluentinc/cp-kcat:7`.
    let image = command_name(name)
        .split(':')
        .next()
        .unwrap_or_default()
        .trim_start_matches("cp-");
    // The command is the entrypoint, else what follows the `--` of `kubectl`, else begins at the first known command.
    let mut before_options = after.iter().take_while(|word| !word.starts_with('-'));
    let words = if let Some(entrypoint) = entrypoint.filter(|entrypoint| !entrypoint.is_empty()) {
        [&[entrypoint], after].concat()
    } else if is_kubernetes(tool)
        && let Some(dashes) = rest.iter().position(|word| word == "--")
    {
        // Old versions of `kubectl` accepted a part of the command before the `--`.
        let tool = rest[..dashes]
            .last()
            .filter(|word| *word != name && command_name(word).starts_with("kafka-") && is_command(word));
        tool.into_iter().chain(&rest[dashes + 1..]).cloned().collect()
    } else if let Some(first) = before_options.position(|word| is_command(word)) {
        // Skip any further container names, such as those from `$(docker ps -q)`.
        after[first..].to_vec()
    } else if is_command(image) && image != "kafka" {
        // Either the image runs its own tool, or the container's name came from an empty variable.
        [&[image.to_owned()], after].concat()
    } else {
        // The options `-n` and `-c` of `kubectl` can follow the name.
        skip_options(after, "nc").to_vec()
    };

    // `kubectl` also takes options between the name and `--`.
    let own = &rest[..rest.len().saturating_sub(words.len()).max(rest.len() - after.len())];
    let variables = option_values(own, "-e --env");
    match words.first() {
        // Without a command, `oc rsh` opens a shell. Anything else only starts a container, as does `run` with `sleep`
        // or `tail`.
        None if verb == "rsh" => Launch::Inside(container, vec!["sh".to_owned()]),
        None => Launch::Note(RUNS_ALREADY.to_owned(), 0),
        Some(first) if verb == "run" && is_among(first, "sleep tail") => Launch::Note(RUNS_ALREADY.to_owned(), 0),
        Some(_) if let Some(option) = own.iter().find(|word| is_missing_option(word)) => Launch::Refusal(format!(
            "This {tool} {verb} has no {option}. Its command runs in the foreground, on the shared files."
        )),
        // `kubectl run` was given a kcat image, so these options are for kcat.
        Some(first)
            if first.starts_with('-')
                && rest
                    .iter()
                    .any(|word| word.contains("kcat") || word.contains("kafkacat")) =>
        {
            Launch::Inside(container, [&["kcat".to_owned()], &words[..]].concat())
        }
        Some(_) if variables.is_empty() => Launch::Inside(container, words),
        Some(_) => Launch::Inside(container, [vec!["env".to_owned()], variables, words].concat()),
    }
}

fn is_missing_option(word: &str) -> bool {
    match word.split('=').next().unwrap_or_default().strip_prefix('-') {
        None | Some("-") => false,
        Some(long) if long.starts_with('-') => !is_among(&long[1..], OPTIONS_OF_EXEC),
        // What follows the letter of an option with a value is that value.
        Some(short) => !short
            .trim_start_matches(['i', 't', 'T', 'q'])
            .chars()
            .take(1)
            .all(|letter| is_among(&letter.to_string(), OPTIONS_OF_EXEC)),
    }
}

/// Returns the values of the options with these `names`, which follow them after a space or `=`.
fn option_values(words: &[String], names: &str) -> Vec<String> {
    let value = |(index, word): (usize, &String)| match word.split_once('=') {
        Some((name, value)) if is_among(name, names) => Some(value.to_owned()),
        _ if is_among(word, names) => words.get(index + 1).cloned(),
        _ => None,
    };
    words.iter().enumerate().filter_map(value).collect()
}

fn brokers(world: &World) -> impl Iterator<Item = BrokerId> {
    (1..=world.setup().brokers).map(BrokerId)
}

fn stopped(names: &BrokerNames, world: &World) -> Vec<String> {
    let stopped = brokers(world).filter(|broker| !world.is_up(NodeId::from(*broker)));
    stopped.map(|broker| names.listed(broker, false, world)).collect()
}

fn list(names: &BrokerNames, world: &World, of_pods: bool) -> Launch {
    let line = |broker| {
        let state = match (of_pods, world.is_up(NodeId::from(broker))) {
            (true, true) => "Running",
            (true, false) => "Error",
            (false, true) => "Up",
            (false, false) => "Exited",
        };
        format!("echo '{}   {state}'", names.listed(broker, of_pods, world))
    };
    let note = "These are the brokers of this run. Any other name of a container works, too.";
    Launch::Program(Program::from_texts(brokers(world).map(line)), Some(note.to_owned()))
}

/// The seconds between SIGTERM and SIGKILL. Docker gives 10 by default, and Kubernetes 30.
fn grace_seconds(words: &[String], are_pods: bool) -> u16 {
    let given = option_values(words, "-t --time --timeout --grace-period").pop();
    let given = given.and_then(|seconds| seconds.parse().ok());
    given.unwrap_or(if are_pods { 30 } else { 10 })
}

/// Translates a container command such as `stop`, `kill` or `restart` into actions on the named brokers.
fn control_brokers(verb: &str, mut rest: &[String], are_pods: bool, names: &BrokerNames, world: &World) -> Launch {
    // `lines` are the console commands to run. `shown_lines` are the same without the wait for a stop, for the note.
    let mut lines = Vec::new();
    let mut shown_lines = Vec::new();
    let mut mappings = Vec::new();
    let grace = grace_seconds(rest, are_pods);
    // The options `-t`, `-s`, `-n` and `-l` take a value, which is not a name.
    while let [name, after @ ..] = skip_options(rest, "tsnl") {
        rest = after;
        // Skip a name that does not look like a broker's, or that belongs to another service, such as `kafka-ui`.
        let other_services = ["zoo", "-ui", "connect", "registry", "client", "operator", "rest"];
        let is_broker = ["kafka", "broker", "cluster", "node", "controller"]
            .iter()
            .any(|part| name.contains(part));
        if !is_broker || other_services.iter().any(|part| name.contains(part)) {
            continue;
        }

        // The suffix `.svc` marks the name of a pod, whose number counts from 0.
        let address = format!("{}{}", command_name(name), if are_pods { ".svc" } else { "" });
        let broker = match names.broker(&address, world) {
            Some(broker) => broker,
            // A name without a number, such as `kafka`, means the first broker.
            None if !name.ends_with(|last: char| last.is_ascii_digit()) => BrokerId(1),
            None => {
                let hint = names.first_like(command_name(name), world).map_or_else(
                    || "docker ps lists them.".to_owned(),
                    |first| format!("In this terminal, {first} is the first of {}.", world.setup().brokers),
                );
                return Launch::Note(format!("No broker of this run fits {name}. {hint}"), 1);
            }
        };
        let id = world.setup().broker_ids.of(broker);
        mappings.push(format!("{name} is broker {id}"));
        let line = match verb {
            "kill" | "rm" => format!("act crash:b{id}"),
            "unpause" => format!("act resume:b{id}"),
            "restart" if !world.is_up(NodeId::from(broker)) => format!("act start:b{id}"),
            "restart" => format!("act stop:b{id}; sleep 10; act start:b{id}"),
            "kill-pod" => format!("act crash:b{id}; sleep 10; act start:b{id}"),
            _ => format!("act {verb}:b{id}"),
        };
        // The real command waits until the process has ended, and kills it after the grace period.
        let stop = format!("act stop:b{id}");
        lines.push(line.replace(&stop, &format!("{stop}; await-exit {id} {grace} || act crash:b{id}")));
        shown_lines.push(line);
    }

    if lines.is_empty() {
        return Launch::Note(
            "Only the brokers have containers here. Name one, such as kafka2.".to_owned(),
            1,
        );
    }
    let note = format!(
        "Here {}, so this is: {}",
        joined(mappings, " and "),
        shown_lines.join("; ")
    );
    Launch::Program(Program::from_texts(lines), Some(note))
}
