//! The tables about consumer groups.

use crate::support::{cluster, file, paste, refusal, says};
use partitura_advisor::cluster::Cluster;
use partitura_advisor::cluster::GroupState::{self, Empty, Rebalancing, Stable};

const HEADER: &str = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n";

fn reading(committed: u64, end: u64, owner: &str) -> String {
    format!("{HEADER}g t 0 {committed} {end} {} {owner}\n", end - committed)
}

/// Each group's name, state, members, idle members and lag.
fn groups(cluster: &Cluster) -> Vec<(&str, GroupState, Option<u32>, u32, u64)> {
    let summaries = cluster.groups.values().map(|group| {
        let rows = group
            .offsets
            .values()
            .flat_map(|tables| tables.last().unwrap().values());
        (
            group.name.as_str(),
            group.state,
            group.members,
            group.idle_members,
            rows.filter_map(|row| row.lag).sum(),
        )
    });
    summaries.collect()
}

#[test]
fn members_and_states_are_counted() {
    let read = |name: &str| cluster(&[&file(&format!("pastes/{name}.txt"))]);
    assert_eq!(groups(&read("group-alone")), [("packers", Stable, Some(2), 0, 90_010)]);
    assert_eq!(
        groups(&read("group-rebalancing")),
        [("labels", Rebalancing, None, 0, 21)]
    );
    assert_eq!(groups(&read("group-idle-members")), [("", Stable, Some(5), 2, 7)]);
    assert_eq!(groups(&read("rpk-group")), [("drivers", Stable, Some(2), 0, 42)]);
    let two = [
        ("old-test", Empty, Some(0), 0, 49_997),
        ("packers", Stable, Some(1), 0, 4020),
    ];
    assert_eq!(groups(&read("two-groups")), two);
}

#[test]
fn the_command_or_a_notice_names_the_group_of_an_old_table() {
    let table = "TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\nt 0 1 3 2 - - -";
    for (front, name) in [
        ("$ bin/kafka-consumer-groups.sh --describe --group tills", "tills"),
        ("$ kafka-consumer-groups \\\n> --group=tills \\\n> --describe", "tills"),
        (
            "C:\\kafka> .\\bin\\windows\\kafka-consumer-groups.bat --group \"my tills\" --describe",
            "my tills",
        ),
        ("$ kafka-consumer-groups --describe --group $GROUP", ""),
        (
            "Note: This will not show information about old consumers.\nConsumer group 'tills' has no active members.",
            "tills",
        ),
    ] {
        assert_eq!(
            groups(&cluster(&[&format!("{front}\n\n{table}")])),
            [(name, Empty, Some(0), 0, 2)]
        );
    }
}

#[test]
fn the_tables_of_old_and_new_versions_are_read() {
    for text in [
        "GROUP, TOPIC, PARTITION, CURRENT OFFSET, LOG END OFFSET, LAG, OWNER\n\
         g, t, 0, 5, 9, 4, c-1_/192.0.2.1\ng, t, 1, unknown, 9, unknown, none",
        "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG OWNER\ng t 0 5 9 4 c-1_/192.0.2.1",
        "Group Topic Pid Offset logSize Lag Owner\ng t 0 5 9 4 g_oven-1-0",
        "GROUP TOPIC PARTITION LEADER-EPOCH CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n\
         g t 0 - 5 9 4 c /h c",
        &format!("{HEADER}g t 0 5 9 4 c-1/192.0.2.1 c\ng u 0 - 9 - c-1/192.0.2.1 c"),
        "| GROUP | TOPIC | PARTITION | CURRENT-OFFSET | LOG-END-OFFSET | LAG | CONSUMER-ID |\n\
         |---|---|\n| g | t | 0 | 5 | 9 | 4 | c |",
        "GROUP TOPIC   PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n\
         g     eight-ch0         5              9              4   c           /h   c",
        "g t 0 5 9 4 c-1 /192.0.2.1 c",
    ] {
        assert_eq!(groups(&cluster(&[text])), [("g", Stable, Some(1), 0, 4)], "{text}");
    }
}

#[test]
fn a_name_can_have_spaces() {
    let text = format!("{HEADER}my group 2 t 0 5 100 95 my app-1 /h my app\nmy group 2 t 1 5 5 0 my app-2 /h my app");
    assert_eq!(groups(&cluster(&[&text])), [("my group 2", Stable, Some(2), 0, 95)]);
}

#[test]
fn owners_that_are_cut_off_are_not_counted() {
    for text in [reading(1, 3, "consumer-"), reading(1, 3, "")] {
        assert_eq!(groups(&cluster(&[&text])), [("g", Stable, None, 0, 2)]);
        assert!(says(&paste(&text).remarks, "not known"));
    }
}

#[test]
fn readings_count_in_any_order_and_twice() {
    let first = reading(0, 50, "- - -");
    let second = reading(100, 100, "- - -");
    let third = reading(1000, 3700, "c /h c");
    let with_pause = format!("$ sleep 2m\n{second}");
    let texts = [&*third, &with_pause, &third, &first];
    for read in [cluster(&texts), cluster(&[&texts.concat()])] {
        let ends: Vec<_> = read.groups["g"].offsets["t"]
            .iter()
            .map(|table| table[&0].end)
            .collect();
        assert_eq!(
            (ends, read.seconds_between_readings),
            (vec![Some(100), Some(3700)], Some(120))
        );
        assert_eq!(groups(&read), [("g", Stable, Some(1), 0, 2700)]);
    }
}

#[test]
fn a_reset_of_the_offsets_does_not_turn_the_readings_around() {
    let read = cluster(&[&reading(900, 1000, "c /h c"), &reading(0, 1010, "c /h c")]);
    assert_eq!(groups(&read)[0].4, 1010);
}

#[test]
fn members_and_state_add_the_idle_members_in_any_order() {
    let offsets = reading(1, 3, "c-1 /h c");
    let members = "GROUP CONSUMER-ID GROUP-INSTANCE-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\n\
                   g c-1 node-1 /h c 1 t(0)\ng c-2 /h c 0 -\ng c-3 /h c 0 -\n";
    let state = "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\ng oven-1:9092 (3) range Stable 3\n";
    for other in [members, state] {
        for texts in [[&offsets, other], [other, &offsets]] {
            for read in [cluster(&texts), cluster(&[&texts.concat()])] {
                assert_eq!(groups(&read), [("g", Stable, Some(3), 2, 2)], "{texts:?}");
            }
        }
    }
    let empty = state.replace("range Stable 3", "Empty 0");
    assert_eq!(groups(&cluster(&[&offsets, &empty])), [("g", Empty, Some(0), 0, 2)]);
    let busy = state.replace("Stable", "PreparingRebalance");
    assert_eq!(groups(&cluster(&[&busy])), [("g", Rebalancing, Some(3), 0, 0)]);
}

#[test]
fn a_notice_counts_before_and_behind_its_table() {
    let notice = "Warning: Consumer group 'g' is rebalancing.\n";
    let table = reading(1, 3, "- - -");
    for text in [format!("{notice}{table}"), format!("{table}{notice}")] {
        assert_eq!(groups(&cluster(&[&text])), [("g", Rebalancing, None, 0, 2)]);
    }
    assert!(says(&paste(&table).remarks, "rebalances looks the same"));
}

#[test]
fn rpk_has_several_layouts() {
    let text = "GROUP                  vans\nCOORDINATOR-NODE       0\nCOORDINATOR-PARTITION  __consumer_offsets/1\n\
                STATE                  Stable\nBALANCER               range\nMEMBERS  3\nTOTAL-LAG  4\n\n\
                TOPIC  PARTITION  CURRENT-OFFSET  LOG-START-OFFSET  LOG-END-OFFSET  LAG  MEMBER-ID  CLIENT-ID  HOST\n\
                t      0          5               2                 9               4    van-1  van  192.0.2.1\n\n\
                GROUP        old\nCOORDINATOR  1\nSTATE        Empty\nBALANCER\nMEMBERS      0\n\
                TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  MEMBER-ID  CLIENT-ID  HOST\n\
                t      0          2               9               7\n\
                t      1          -               9               9\n";
    assert_eq!(
        groups(&cluster(&[text])),
        [("old", Empty, Some(0), 0, 16), ("vans", Stable, Some(3), 2, 4)]
    );
}

#[test]
fn kafkactl_has_its_members_in_a_second_table() {
    let offsets = "$ kafkactl describe consumer-group vans\n\
                   TOPIC PARTITION NEWEST_OFFSET OLDEST_OFFSET CONSUMER_OFFSET LEAD LAG\n\
                   t 0 9 0 5 5 4\nt 1 9 0 8 8 1\n";
    let members =
        "\nCLIENT_HOST CLIENT_ID TOPIC ASSIGNED_PARTITIONS\n/h rdkafka t 0\n/h rdkafka u 0,1\n/h rdkafka t 1\n";
    assert_eq!(groups(&cluster(&[offsets])), [("vans", Stable, None, 0, 5)]);
    assert_eq!(
        groups(&cluster(&[&format!("{offsets}{members}")])),
        [("vans", Stable, Some(2), 0, 5)]
    );
}

#[test]
fn other_tables_are_named_and_left_out() {
    for (table, name) in [
        ("GROUP TOPIC PARTITION START-OFFSET LAG\nw t 0 - -", "share group"),
        (
            "GROUP COORDINATOR (ID) STATE #MEMBERS\nw oven-1:9092 (3) Stable 2",
            "share group",
        ),
        (
            "GROUP TOPIC PARTITION CURRENT-OFFSET LEADER-EPOCH LOG-END-OFFSET OFFSET-LAG\nw t 0 4 0 4 0",
            "streams group",
        ),
        ("GROUP TOPIC PARTITION NEW-OFFSET\nw t 0 0", "reset"),
        ("GROUP TYPE STATE\nw Classic Stable", "list of groups"),
    ] {
        assert!(refusal(table).reason.contains(name), "{table}");
        let paste = paste(&format!("{}{table}", file("pastes/healthy.txt")));
        assert!(says(&paste.remarks, name) && paste.cluster.groups.is_empty() && paste.unread_lines.is_empty());
    }
}

#[test]
fn a_row_with_an_absurd_name_or_number_is_not_read() {
    for row in [
        "g t 1 5 99999999999999999999 4 c /h c".to_owned(),
        format!("{} t 1 5 9 4 c /h c", "g".repeat(300)),
    ] {
        assert_eq!(paste(&format!("{}{row}", reading(1, 3, "c /h c"))).unread_lines, [3]);
    }
}

#[test]
fn a_wrapped_table_counts_its_members_only_if_their_ids_differ() {
    let table = |end: &str| {
        let header = HEADER.replace("HOST", "HO\nST");
        format!(
            "{header}g t 0 5 9 4 pack-{end}\nrest /h pack\ng t 1 5 5 0 pack-{}\nrest /h pack",
            end.replace('1', "2")
        )
    };
    assert_eq!(groups(&paste(&table("")).cluster), [("g", Stable, None, 0, 4)]);
    assert_eq!(
        groups(&paste(&table("5b0c7e1a-2f")).cluster),
        [("g", Stable, Some(2), 0, 4)]
    );
}
