//! The shell's built-in commands, as opposed to Kafka's tools.

use super::{MAX_NUMBERS, awk, condition, filters, folders, printing};
use crate::call::Call;
use crate::clock;
use crate::job::Job;
use crate::screen::Stream;
use crate::thrown::{Outcome, Stop};
use crate::tools::TOOLS;
use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::setup::decimal::parse_seconds;
use partitura_engine::setup::parse_action_for;

/// The names of the built-in commands, separated by spaces, for tab completion.
pub(crate) const BUILTINS: &str = "act awk cat cd cut date docker echo export grep head help kubectl link ls printf \
    pwd \
    sed seq sleep sort tail tee timeout tr uniq watch wc xargs";

const HELP: &str = "
Add --help to a tool to see its options. The first broker is localhost:9092, and $BOOTSTRAP has all of them.

  act crash:b2     kills broker 2; stop:b2 shuts it down cleanly, and start:b2 starts it again
  act rate:500     lets the run's own producers send 500 records a second
  sleep 10         lets 10 seconds pass
  link             prints the link that plays this run again
  date             prints the time of the run, for --to-datetime

In a secured cluster, --command-config alice.properties runs a tool as the user alice.

Paste a tutorial's commands as they are: with docker exec, kubectl exec, any host name, or a path of Windows.
docker stop kafka2 stops broker 2. The brokers' files are in /var/lib/kafka/data.

Pipes, variables, $(…), loops, if, [ … ], > FILE, < FILE and <<EOF work. So do echo, printf, seq, cat, ls, watch,
xargs, and the simple uses of grep, awk, sed, cut, head, tail, sort, uniq and wc. Files stay in this terminal.";

/// Returns the function that runs the shell command `name`, or `None` if it is not built in.
pub(crate) fn builtin(name: &str) -> Option<fn(&mut Call) -> Outcome> {
    Some(match name {
        "act" => act,
        "echo" => printing::echo,
        "printf" => printing::printf,
        "sleep" => sleep,
        "await-exit" => await_exit,
        "[" | "[[" => condition::test,
        "seq" => seq,
        "date" => date,
        "true" | ":" => |_| Ok(()),
        "clear" => |call| {
            call.screen.line(Stream::Clear, "");
            Ok(())
        },
        "hostname" => |call| {
            call.out("localhost");
            Ok(())
        },
        "false" => |_| Err(Stop::Exit(1)),
        "ls" | "ll" | "dir" => folders::ls,
        "which" => folders::which,
        "awk" => awk::awk,
        "grep" | "egrep" => filters::grep,
        "head" | "tail" => filters::head_or_tail,
        "sort" => filters::sort,
        "uniq" => filters::uniq,
        "wc" => filters::wc,
        "cut" => filters::cut,
        "tr" => filters::tr,
        "sed" => filters::sed,
        // These only pass their input on, because layout and paging are not simulated.
        "cat" | "less" | "more" | "column" | "jq" => filters::unchanged,
        "help" | "link" | "kafka-run-class" => print,
        _ => return None,
    })
}

/// Runs `link`, `help`, or `kafka-run-class` with a class that is not one of the tools.
fn print(call: &mut Call) -> Outcome {
    match call.words[0].as_str() {
        "link" => call.out(&call.run.link().map_err(Stop::Unsupported)?),
        "help" => {
            TOOLS
                .iter()
                .for_each(|tool| call.out(&format!("  {:27}{}", tool.name, tool.about)));
            call.out(HELP);
        }
        _ => {
            let class = call.words.get(1).map_or("", |class| class.as_str());
            let cause = "Caused by: java.lang.ClassNotFoundException";
            call.err(&format!(
                "Error: Could not find or load main class {class}\n{cause}: {class}"
            ));
            // For an obsolete class, the terminal adds a hint of its own that names the replacement.
            if crate::obsolete::replacement(call.words, class).is_none() {
                call.note("Only the classes of Kafka's tools are here. Type help to see the tools.");
            }
            return Err(Stop::Exit(1));
        }
    }
    Ok(())
}

/// Runs `date [+FORMAT]`, which prints the simulated time.
fn date(call: &mut Call) -> Outcome {
    let now = call.world().now();
    let date = clock::date(now);
    let millis = clock::millis(now);
    let format = call.words.iter().find_map(|word| word.strip_prefix('+'));
    // Each specifier with its position in a date such as `2026-12-17 18:00:01,500`.
    let specifiers = [
        ("%F", 0..10),
        ("%T", 11..19),
        ("%Y", 0..4),
        ("%m", 5..7),
        ("%d", 8..10),
        ("%H", 11..13),
        ("%M", 14..16),
        ("%S", 17..19),
        ("%3N", 20..23),
    ];
    let asks_for_other_time = call
        .words
        .iter()
        .any(|word| word.starts_with("-d") || word.starts_with("--date") || word.starts_with("-v"));
    if asks_for_other_time {
        return Err(Stop::Unsupported(
            "This date prints only the present time of the run.".to_owned(),
        ));
    }
    let text = format
        .unwrap_or("%FT%T.%3N")
        .replace("%s", &(millis / 1_000).to_string());
    let text = specifiers
        .into_iter()
        .fold(text, |text, (specifier, range)| text.replace(specifier, &date[range]));
    if let Some((_, other)) = text.split_once('%') {
        return Err(Stop::Unsupported(format!(
            "This date has no %{other:.1}. It has %F, %T, %Y, %m, %d, %H, %M, %S, %s and %3N."
        )));
    }
    call.out(&text);
    Ok(())
}

/// Runs `seq`. The length of the format and the count of the numbers are limited, which bounds the output.
fn seq(call: &mut Call) -> Outcome {
    let (format, words) = match &call.words[1..] {
        [option, format, rest @ ..] if option == "-f" && format.len() < 200 => (format.as_str(), rest),
        rest => ("%g", rest),
    };
    let usage_error =
        || Stop::Unsupported("Write seq [-f TEXT%g] [FIRST [STEP]] LAST, for at most 10,000 numbers.".to_owned());
    let numbers: Option<Vec<i32>> = words.iter().map(|word| word.parse().ok()).collect();
    let (first, step, last) = match numbers.as_deref() {
        Some([last]) => (1, 1, *last),
        Some([first, last]) => (*first, 1, *last),
        Some([first, step @ (1..), last]) => (*first, step.unsigned_abs() as usize, *last),
        _ => return Err(usage_error()),
    };
    let numbers = (first..=last).step_by(step);
    if numbers.clone().nth(MAX_NUMBERS).is_some() || !format.contains("%g") || format.matches('%').count() > 1 {
        return Err(usage_error());
    }
    numbers.for_each(|number| call.out(&format.replace("%g", &number.to_string())));
    Ok(())
}

/// Runs `act ACTION`, which applies an action of the simulator to the run, such as `crash:b2`.
fn act(call: &mut Call) -> Outcome {
    let text = call.words[1..].join(" ");
    let command = parse_action_for(&text, &call.world().setup().broker_ids, call.world().setup().brokers);
    let command =
        command.map_err(|message| Stop::Unsupported(format!("act {text}: {message}. An example is act crash:b2.")))?;
    let done = call.try_act(&command)?;
    // With this flag set, the command would wait for a broker to confirm the change. One that was just killed cannot.
    call.has_acted = false;
    if text.starts_with("crash:b") && done.is_ok() {
        call.note(
            "The process is gone. The controller notices that when its heartbeats have been missing for some seconds.",
        );
    }
    done.map_err(|error| Stop::Unsupported(format!("Kafka refused that: {error}.")))
}

struct AwaitExit {
    broker: BrokerId,
    deadline_us: Micros,
}

impl Job for AwaitExit {
    fn poll(&mut self, call: &mut Call) -> Outcome {
        if !call.world().is_up(NodeId::from(self.broker)) {
            Err(Stop::Exit(0))
        } else if call.world().now() < self.deadline_us {
            Ok(())
        } else {
            let id = call.id(self.broker);
            Err(Stop::Unsupported(format!("Broker {id} has not stopped in time.")))
        }
    }
}

/// Runs `await-exit ID SECONDS`, which waits for a broker's process to exit and fails on timeout. `docker stop` uses
/// it.
fn await_exit(call: &mut Call) -> Outcome {
    let number = |index: usize| call.words.get(index)?.parse::<u32>().ok();
    let mut brokers = (1..=call.world().setup().brokers).map(BrokerId);
    let broker = brokers.find(|broker| Some(call.id(*broker)) == number(1));
    let wrong = || Stop::Unsupported("Write await-exit BROKER_ID SECONDS.".to_owned());
    let (broker, seconds) = broker.zip(number(2)).ok_or_else(wrong)?;
    let deadline_us = call.world().now() + Micros::from(seconds) * 1_000_000;
    Err(Stop::Runs(Box::new(AwaitExit { broker, deadline_us })))
}

struct Sleep(Micros);

impl Job for Sleep {
    fn poll(&mut self, call: &mut Call) -> Outcome {
        if call.world().now() < self.0 {
            Ok(())
        } else {
            Err(Stop::Exit(0))
        }
    }
}

fn sleep(call: &mut Call) -> Outcome {
    const DAY_US: Micros = 86_400_000_000;
    let seconds = call
        .words
        .get(1)
        .filter(|_| call.words.len() == 2)
        .and_then(|word| parse_seconds(word.trim_end_matches('s')).ok());
    let wrong = || Stop::Unsupported("sleep takes up to 86400 seconds, as in sleep 10.".to_owned());
    let time_us = seconds.filter(|time_us| *time_us <= DAY_US).ok_or_else(wrong)?;
    Err(Stop::Runs(Box::new(Sleep(call.world().now() + time_us))))
}
