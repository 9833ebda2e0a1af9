//! Tools that run as a user. `../console/security.rs` compares their errors with recordings.

use crate::Typist;
use partitura_engine::trace::Fact;

fn with_alice(password: &str) -> Typist {
    let mut typist = Typist::with_settings(&[("security.protocol", "SASL_SSL")]);
    typist.paste(&format!(
        "kafka-configs $B --alter --user alice --add-config 'SCRAM-SHA-256=[iterations=8192,password={password}]'
        kafka-acls $B --add --allow-principal User:alice --producer --topic orders"
    ));
    typist
}

#[test]
fn a_password_counts_although_the_cluster_does_not_store_it() {
    let mut typist = with_alice("wonderland");
    assert!(!format!("{:?}", typist.world.metadata().configs).contains("wonderland"));
    let list = "kafka-topics $B --list --command-config";
    assert!(
        typist
            .paste(&format!("{list} alice.properties"))
            .contains("invalid credentials")
    );
    let printed = typist.paste(&format!(
        "sed s/secret/wonderland/ alice.properties > own.properties; {list} own.properties"
    ));
    assert!(printed.starts_with("orders\n"), "{printed}");
}

#[test]
fn the_producer_of_a_user_has_that_users_quota() {
    let mut typist = with_alice("secret");
    typist.paste("kafka-configs $B --alter --user alice --add-config producer_byte_rate=5");
    let mut is_throttled = |options: &str| {
        let before = typist.world.trace().count();
        typist.paste(&format!(
            "echo three | kafka-console-producer $B --topic orders {options}"
        ));
        let mut events = typist.world.trace().since(before);
        events.any(|event| matches!(event.fact, Fact::Throttled { .. }))
    };
    assert_eq!(
        ["", "--command-config alice.properties"].map(&mut is_throttled),
        [false, true]
    );
}

#[test]
fn a_line_names_the_missing_right_and_tab_the_users() {
    let mut typist = with_alice("secret");
    let printed = typist.paste("kafka-console-consumer $B --topic orders --group g --command-config alice.properties");
    assert!(printed.contains("note: alice lacks the ACL Read Group g."), "{printed}");
    let complete = |line: &str| typist.terminal.complete(line, &typist.world).line;
    assert!(complete("kafka-acls --allow-principal User:al").ends_with("User:alice "));
    assert!(complete("kafka-topics --command-config al").ends_with("alice.properties "));
}
