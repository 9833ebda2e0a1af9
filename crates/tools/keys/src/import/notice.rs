//! Messages that a tool writes among the records: warnings, its closing line, log lines.

/// Returns whether a line is a tool's message, not a record.
///
/// Since Kafka 4.2, `kafka-console-consumer` writes its warning about `--property` to standard output. The other
/// messages go to standard error. They are in a file that was written with `2>&1` or copied from a terminal.
pub(crate) fn is_notice(line: &[u8]) -> bool {
    // The first byte is enough to rule out most lines. This list must have the first byte of each message that is
    // recognised below.
    if !matches!(
        line.first(),
        Some(b'P' | b'O' | b'T' | b'[' | b'%' | b'^' | b'o' | b'j' | b'C' | b'\t' | b'S' | b'D' | b'U' | b'`')
    ) {
        return false;
    }
    let line = line.trim_ascii_end();
    // A terminal shows `^C` for Ctrl+C.
    let line = match line.strip_prefix(b"^C") {
        Some([]) => return true,
        Some(rest) => rest,
        None => line,
    };
    is_closing(line)
        || is_log(line)
        || is_kcats(line)
        || is_stack(line)
        || STARTS.iter().any(|start| line.starts_with(start))
}

const STARTS: [&[u8]; 12] = [
    // The fence of a code block in a chat.
    b"```",
    b"Option --property is deprecated",
    b"Option --consumer-property is deprecated",
    b"Option --consumer.config is deprecated",
    b"The consumer rebalance protocol (KIP-848)",
    b"org.apache.kafka.common.errors.",
    b"org.apache.kafka.common.KafkaException",
    b"java.lang.",
    b"Caused by: ",
    b"SLF4J: ",
    b"DEPRECATED: A Log4j 1.x configuration",
    b"Unable to write to standard out, closing consumer.",
];

/// Recognises a line of a stack trace: `at
/// org.apache.kafka.tools.consumer.ConsoleConsumer.run(ConsoleConsumer.java:84)`
fn is_stack(line: &[u8]) -> bool {
    line.starts_with(b"\tat ") && line.ends_with(b")") && line.contains(&b'(')
}

/// Recognises the closing line: `Processed a total of 40 messages`.
fn is_closing(line: &[u8]) -> bool {
    let count = line.strip_prefix(b"Processed a total of ");
    let count = count.and_then(|line| line.strip_suffix(b" messages"));
    count.is_some_and(|count| count.iter().all(u8::is_ascii_digit))
}

/// Recognises a log line of Kafka's tools: `[2026-12-17 19:46:16,886] ERROR Error processing message, …`.
fn is_log(line: &[u8]) -> bool {
    /// The timestamp, with `d` for a digit.
    const SHAPE: &[u8] = b"[dddd-dd-dd dd:dd:dd,ddd]";

    let Some((stamp, rest)) = line.split_at_checked(SHAPE.len()) else {
        return false;
    };
    let fits = |(byte, shape): (&u8, &u8)| {
        if *shape == b'd' {
            byte.is_ascii_digit()
        } else {
            byte == shape
        }
    };
    let levels = [&b" ERROR "[..], b" WARN ", b" INFO "];
    stamp.iter().zip(SHAPE).all(fits) && levels.iter().any(|level| rest.starts_with(level))
}

/// Recognises messages of kcat, such as `% Reached end of topic orders [0] at offset 40`, and librdkafka's log lines:
/// `%3|1765900000.123|FAIL|…`.
fn is_kcats(line: &[u8]) -> bool {
    match line {
        [b'%', b' ', rest @ ..] => [
            &b"Reached end of topic "[..],
            b"Auto-selecting ",
            b"Waiting for ",
            b"ERROR: ",
            b"Group ",
        ]
        .iter()
        .any(|start| rest.starts_with(start)),
        [b'%', b'0'..=b'7', b'|', rest @ ..] => rest.first().is_some_and(u8::is_ascii_digit),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_of_tools_are_recognised() {
        for line in [
            "Option --property is deprecated and will be removed in a future version. Use --formatter-property instead.",
            "The consumer rebalance protocol (KIP-848) is production-ready! Set group.protocol=consumer to try it out.",
            "[2026-12-17 19:46:16,886] ERROR Error processing message, terminating consumer process:  (org.apache)",
            "org.apache.kafka.common.errors.TimeoutException",
            "Processed a total of 40 messages",
            "^CProcessed a total of 0 messages\r",
            "% Reached end of topic orders [0] at offset 40",
            "% Auto-selecting Consumer mode (use -P or -C to override)",
            "%3|1765900000.123|FAIL|rdkafka#consumer-1| [thrd:localhost:9092/bootstrap]: Connect failed",
        ] {
            assert!(is_notice(line.as_bytes()), "{line}");
        }
    }

    #[test]
    fn keys_are_not_messages() {
        for line in [
            "",
            "\t",
            "\tat home",
            "cart-1",
            "Option",
            "Processed",
            "Processed a total of x messages",
            "[1]",
            "% 5",
            "%5|x",
            "org.x",
            "[2026-12-17]",
        ] {
            assert!(!is_notice(line.as_bytes()), "{line}");
        }
    }
}
