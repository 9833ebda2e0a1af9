//! Settings whose value has one of several forms, such as a name or a name with a number.

use partitura_engine::setup::Setting;

/// Pairs of an example value and its description. An example with a colon or a comma stands for all values of its form.
/// The last pair stands for all values that are not listed.
pub type Forms = &'static [(&'static str, &'static str)];

/// Returns the forms that a setting's value can take, each as an example value and its description. `None` if there is
/// only one form.
#[must_use]
pub fn forms_of(setting: &Setting) -> Option<Forms> {
    match setting {
        _ if setting == Setting::KEY => Some(&[
            ("subject", "the subject"),
            ("none", "none"),
            ("salt:8", "salted"),
            ("compound:region:6", "compound"),
        ]),
        _ if setting == Setting::PARTITIONER_CLASS => Some(&[
            ("default", "Kafka’s default"),
            ("round-robin", "round-robin"),
            ("uniform-sticky", "uniform sticky (2.4)"),
            ("default-2.4", "default of 2.4 to 3.2"),
            ("consistent_random", "librdkafka: CRC-32"),
            ("murmur2_random", "librdkafka: murmur2"),
            ("fnv1a_random", "librdkafka: FNV-1a"),
            ("kafkajs", "kafkajs (JavaScript)"),
            ("kafka-python", "kafka-python"),
            ("sarama", "sarama (Go)"),
            ("kafka-go", "kafka-go (Go)"),
            ("franz-go", "franz-go (Go)"),
            ("kafka-node", "kafka-node: all in P0"),
            ("prefix:3", "the key’s first letters"),
            ("part:|:1", "part of the key"),
            ("default,consistent_random", "another client, or several"),
        ]),
        _ if setting == Setting::PARTITION_ASSIGNMENT_STRATEGY => Some(&[
            ("range,cooperative-sticky", "Kafka’s default"),
            ("range", "range"),
            ("roundrobin", "roundrobin"),
            ("sticky", "sticky"),
            ("cooperative-sticky", "cooperative-sticky"),
            ("cooperative-sticky,range", "another list"),
        ]),
        _ if setting == Setting::RETRY_DELAYS_MS => {
            Some(&[("exponential:1000:3:4", "exponential"), ("1000,5000,30000", "a list")])
        }
        _ => None,
    }
}

/// An example value to show in an empty field.
#[must_use]
pub fn example_of(setting: &Setting) -> Option<&'static str> {
    match setting {
        _ if setting == Setting::MORE_GROUPS => Some("billing:2"),
        _ if setting == Setting::SHARE_GROUPS => Some("workers:3"),
        _ if setting == Setting::GROUP_INSTANCE_ID => Some("worker"),
        _ if setting == Setting::SEND_LIMIT => Some("ad-1:100"),
        _ if setting == Setting::RETRY_PRODUCER => Some("max.request.size:2000000"),
        _ => None,
    }
}

/// The index of the form that a value has.
#[must_use]
pub fn index_of(value: &str, forms: Forms) -> usize {
    let name_len = |text: &'_ str| text.split(':').next().unwrap_or_default().len();
    // A value with several parts has a different form from its first part alone.
    let has_form = |form: &str| {
        let may_differ_in_arguments = form.contains(':') && !value.contains(',');
        may_differ_in_arguments && form[..name_len(form)] == value[..name_len(value)]
    };
    let exactly = forms.iter().position(|(form, _)| *form == value);
    let index = exactly.or_else(|| forms.iter().position(|(form, _)| has_form(form)));
    index.unwrap_or(forms.len().saturating_sub(1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::setup::Setting;

    #[test]
    fn every_example_of_a_form_is_valid_and_recognised_as_that_form() {
        let mut seen = 0;
        for setting in Setting::all() {
            for (index, (form, _)) in forms_of(setting).unwrap_or_default().iter().enumerate() {
                assert_eq!(setting.canonical(form).as_deref(), Ok(*form), "{}", setting.name);
                assert_eq!(index_of(form, forms_of(setting).unwrap_or_default()), index);
                seen += 1;
            }
        }
        assert!(seen > 20);
    }

    #[test]
    fn every_example_is_a_value_of_its_setting() {
        let examples = Setting::all().filter_map(|s| Some((s, example_of(s)?)));
        let read = examples.map(|(setting, example)| setting.canonical(example).as_deref() == Ok(example));
        assert_eq!(read.collect::<Vec<_>>(), [true; 5]);
    }

    #[test]
    fn a_changed_number_keeps_the_form_of_the_value() {
        let words = |name, value| {
            let forms = forms_of(Setting::named(name).unwrap()).unwrap_or_default();
            forms[index_of(value, forms)].1
        };
        assert_eq!(words("key", "salt:12"), "salted");
        assert_eq!(words("retry.delays.ms", "exponential:50:2:3"), "exponential");
        assert_eq!(words("retry.delays.ms", "200"), "a list");
        assert_eq!(
            words("partitioner.class", "prefix:3,default"),
            "another client, or several"
        );
        assert_eq!(words("partitioner.class", "aiokafka"), "another client, or several");
        assert_eq!(words("partition.assignment.strategy", "sticky,range"), "another list");
    }
}
