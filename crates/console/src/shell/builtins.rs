//! The commands that are not Kafka's.

use super::filters::{filter, text};
use crate::call::Call;
use crate::clock;
use crate::job::Job;
use crate::thrown::{Outcome, Stop};
use crate::tools::TOOLS;
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::parse_seconds;
use partitura_engine::setup::parse_action_for;

/// Their names, for Tab.
pub(crate) const BUILTINS: &str = "act cat date echo export grep head help link ls printf seq sleep sort tail wc";

const HELP: &str = "
Add --help to a tool to see its options. The first broker is localhost:9092, and $BOOTSTRAP has all of them.

  act crash:b2     kills broker 2; stop:b2 shuts it down cleanly, and start:b2 starts it again
  act rate:500     lets the run's own producers send 500 records a second
  sleep 10         lets 10 seconds pass
  link             prints the link that plays this run again
  date             prints the time of the run, for --to-datetime

Pipes, variables, > FILE, < FILE and <<EOF work, and so do echo, printf, seq, cat, ls,
grep -ivc, head -n, tail -n, sort -u and wc -l. Files stay in this terminal.";

/// The most lines of `seq`.
const MOST_NUMBERS: i64 = 10_000;

pub(crate) fn builtin(name: &str) -> Option<fn(&mut Call) -> Outcome> {
    Some(match name {
        "act" => act,
        "echo" | "printf" => echo,
        "sleep" => sleep,
        "grep" | "head" | "tail" | "sort" | "wc" => filter,
        "cat" | "date" | "help" | "link" | "ls" | "seq" | "kafka-run-class" => print,
        _ => return None,
    })
}

fn print(call: &mut Call) -> Outcome {
    let rest: Vec<&String> = call.words[1..].iter().collect();
    match call.words[0].as_str() {
        "cat" => call.print(&text(call, &rest)?),
        "date" => call.out(&clock::date(call.world().now()).replace(' ', "T").replace(',', ".")),
        "link" => call.out(&call.run.link().map_err(Stop::Ours)?),
        "ls" => call.files.keys().for_each(|name| call.out(name)),
        "seq" => {
            let numbers: Option<Vec<i32>> = rest.iter().map(|word| word.parse().ok()).collect();
            let (first, last) = match numbers.as_deref() {
                Some([last]) => (1, i64::from(*last)),
                Some([first, last]) => (i64::from(*first), i64::from(*last)),
                _ => (0, MOST_NUMBERS),
            };
            if last - first >= MOST_NUMBERS {
                return Err(Stop::Ours(
                    "Write seq LAST or seq FIRST LAST, for at most 10,000 numbers.".to_owned(),
                ));
            }
            (first..=last).for_each(|number| call.out(&number.to_string()));
        }
        "help" => {
            TOOLS
                .iter()
                .for_each(|tool| call.out(&format!("  {:27}{}", tool.name, tool.about)));
            call.out(HELP);
        }
        _ => {
            let class = rest.first().map_or("", |class| class.as_str());
            let cause = "Caused by: java.lang.ClassNotFoundException";
            call.err(&format!(
                "Error: Could not find or load main class {class}\n{cause}: {class}"
            ));
            return Err(Stop::Exit(1));
        }
    }
    Ok(())
}

fn echo(call: &mut Call) -> Outcome {
    let is_printf = call.words[0] == "printf";
    let flag = call
        .words
        .get(1)
        .filter(|word| !is_printf && matches!(word.as_str(), "-e" | "-n"));
    let rest = &call.words[1 + usize::from(flag.is_some())..];
    let mut text = match rest {
        [format, values @ ..] if is_printf && format.contains("%s") => {
            values.iter().map(|value| format.replace("%s", value)).collect()
        }
        _ => rest.join(" "),
    };
    if is_printf || flag.is_some_and(|flag| flag == "-e") {
        text = text.replace("\\n", "\n").replace("\\t", "\t");
    }
    call.print(&text);
    call.print(if is_printf || flag.is_some_and(|flag| flag == "-n") {
        ""
    } else {
        "\n"
    });
    Ok(())
}

fn act(call: &mut Call) -> Outcome {
    let text = call.words[1..].join(" ");
    let command = parse_action_for(&text, &call.world().setup().broker_ids, call.world().setup().brokers);
    let command =
        command.map_err(|message| Stop::Ours(format!("act {text}: {message}. An example is act crash:b2.")))?;
    let done = call.try_act(&command)?;
    // A broker that was just killed cannot confirm anything.
    call.has_acted = false;
    if text.starts_with("crash:b") && done.is_ok() {
        call.note(
            "The process is gone. The controller notices that when its heartbeats have been missing for some seconds.",
        );
    }
    done.map_err(|error| Stop::Ours(format!("Kafka refused that: {error}.")))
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
        .and_then(|word| parse_seconds(word.trim_end_matches('s')).ok());
    let wrong = || Stop::Ours("sleep takes up to 86400 seconds, as in sleep 10.".to_owned());
    let time_us = seconds.filter(|time_us| *time_us <= DAY_US).ok_or_else(wrong)?;
    Err(Stop::Runs(Box::new(Sleep(call.world().now() + time_us))))
}
