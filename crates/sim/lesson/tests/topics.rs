//! Runs with several topics and groups.

use partitura_engine::base::{Micros, SECOND};
use partitura_engine::observe::{Metric, Readings};
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup, apply_all, parse_action, validate, write_action};
use partitura_engine::sim::{Focus, Selection, World};
use partitura_harness::TestSetup;
use partitura_lesson::Scenario;

const SHOP: &str = include_str!("../../../../examples/shop.toml");
/// `readers` reads `orders`, and `billing` reads `payments`.
const TWO: &str = "own.keys=a,b,c,d,e,f rate=50 partitions=3 more.topics=payments more.groups=billing:2 \
                   billing/group.topics=payments";

/// Chooses settings as a link does. The tests below check the rules of `apply_all`, which the harness does not use.
fn set(setup: &mut Setup, settings: &str) -> Result<(), String> {
    let pairs = settings.split_whitespace().map(|pair| pair.split_once('=').unwrap());
    let read = pairs.map(|(name, value)| Ok((ScopedSetting::named(name)?, value.to_owned())));
    apply_all(&read.collect::<Result<Vec<_>, String>>()?, setup)?;
    validate(setup).map_err(|problem| problem.message)
}

fn two(settings: &str) -> Result<Setup, String> {
    let mut setup = Setup::new(7, "orders");
    set(&mut setup, &format!("{TWO} {settings}")).map(|()| setup)
}

/// The time at which all records are read.
const END: Micros = 30 * SECOND;

/// The two topics with further settings and actions. The producers stop after 15 s.
fn with_traffic(settings: &str, actions: &[(Micros, &str)]) -> TestSetup {
    let mut setup = TestSetup::from(two(settings).unwrap()).actions(actions);
    for topic in setup.topic_indexes() {
        setup = setup.at(15 * SECOND, &format!("{}/rate:0", setup.topics[topic].name));
    }
    setup
}

fn on<'w>(world: &'w World, topic: &str, group: &str) -> Focus<'w> {
    let focus = world.focus(&Selection {
        topic: Some(topic.to_owned()),
        group: Some(group.to_owned()),
    });
    assert_eq!((focus.topic().name.as_str(), focus.group().name()), (topic, group));
    focus
}

#[track_caller]
fn assert_all_is_read(focus: Focus) {
    let sent = focus.writes().sent;
    let effects = focus.effects();
    assert!(sent > 0);
    assert_eq!((focus.ledger().acknowledged, focus.ledger().outcomes.lost), (sent, 0));
    assert_eq!((focus.reads().processed, focus.reads().out_of_order), (sent, 0));
    assert_eq!((effects.applied, effects.repeated, effects.lost), (sent, 0, 0));
}

#[test]
fn the_example_keeps_its_checkpoints_and_can_be_written_again() {
    let shop = Scenario::parse(SHOP).unwrap();
    shop.verify().unwrap();
    assert_eq!(shop.setup.names(Scope::Topic), ["orders", "payments", "clicks"]);
    assert_eq!(Scenario::parse(&shop.to_toml()).unwrap().setup, shop.setup);
}

#[test]
fn topics_with_the_same_keys_count_their_records_apart() {
    let world = with_traffic("payments/rate=10 payments/partitions=5 payments/producers=1", &[]).play(END);
    let orders = on(&world, "orders", "readers");
    let payments = on(&world, "payments", "billing");
    assert_all_is_read(orders);
    assert_all_is_read(payments);
    assert!(orders.writes().sent > 4 * payments.writes().sent);
    let view = payments.view();
    assert_eq!(
        (
            view.partitions.len(),
            view.producers.len(),
            view.consumers.len(),
            view.groups.len()
        ),
        (5, 1, 2, 1)
    );
}

#[test]
fn a_group_shares_out_the_partitions_of_all_its_topics() {
    // The range assignor gives the first member the odd partition of each topic (`RangeAssignor`).
    for (assignor, shares) in [
        ("partition.assignment.strategy=range", [2, 4]),
        ("partition.assignment.strategy=roundrobin", [3, 3]),
        ("partition.assignment.strategy=cooperative-sticky", [3, 3]),
        ("group.protocol=consumer", [3, 3]),
    ] {
        let world = with_traffic(
            &format!("billing/group.topics=payments,orders billing/order.repair=on billing/{assignor}"),
            &[],
        )
        .play(END);
        for topic in ["orders", "payments"] {
            let focus = on(&world, topic, "billing");
            assert_all_is_read(focus);
            assert_eq!(
                focus.reads().merge_metrics(world.now()).unwrap().released,
                focus.writes().sent
            );
        }
        let consumers = on(&world, "payments", "billing").view().consumers;
        let mut owned: Vec<usize> = consumers
            .iter()
            .map(|one| one.owned.len() + one.owned_elsewhere)
            .collect();
        owned.sort_unstable();
        assert_eq!(owned, shares, "{assignor}");
    }
}

#[test]
fn an_action_reaches_only_the_topic_or_group_in_front_of_it() {
    let actions = [
        (8 * SECOND, "payments/add-partitions:7"),
        (9 * SECOND, "billing/consumers:4"),
        (10 * SECOND, "payments/group:audit:1"),
    ];
    let world = with_traffic("", &actions).play(END);
    let sizes = |focus: Focus| {
        (
            focus.partition_count(),
            focus.view().group.members,
            focus.groups().count(),
        )
    };
    assert_eq!(sizes(on(&world, "orders", "readers")), (3, 3, 1));
    assert_eq!(sizes(on(&world, "payments", "billing")), (7, 4, 2));
    assert_all_is_read(on(&world, "payments", "audit"));
    for (_, action) in actions {
        assert_eq!(write_action(&parse_action(action).unwrap()).unwrap(), action);
    }
}

#[test]
fn a_seek_and_a_reset_of_offsets_can_name_their_topic() {
    let seek = [(20 * SECOND, "payments/seek:c4:1:0")];
    let reset = [
        (17 * SECOND, "billing/consumers:0"),
        (19 * SECOND, "payments/reset-offsets:billing:earliest"),
        (21 * SECOND, "billing/consumers:1"),
    ];
    for actions in [&seek[..], &[(20 * SECOND, "payments/seek:c4:earliest")], &reset] {
        let world = with_traffic("billing/group.topics=orders,payments billing/consumers=1", actions).play(END);
        assert_all_is_read(on(&world, "orders", "billing"));
        assert!(on(&world, "payments", "billing").effects().repeated > 0);
    }
}

#[test]
fn each_group_has_its_own_failures_and_dead_letters() {
    let world = with_traffic(
        "billing/group.topics=orders retry.delays.ms=100 failure.policy=retry-topics \
         billing/failure.policy=retry-topics billing/poison=key:a",
        &[],
    )
    .play(END);
    let readers = on(&world, "orders", "readers");
    let billing = on(&world, "orders", "billing");
    assert_all_is_read(readers);
    let poisoned = billing.writes().about(world.dictionary().find_key("a").unwrap()).sent;
    assert_eq!((readers.retries().dead, billing.retries().dead), (0, poisoned));
    assert_eq!(Readings::new(billing).value(Metric::LAG_ELSEWHERE, None), 0);
    assert_eq!(billing.retries().tiers[0].topic, "orders-billing-retry-1");
    assert_eq!(on(&world, "payments", "payments-readers").reads().processed, 0);
}

#[test]
fn share_groups_and_other_brokers_read_their_own_topic() {
    let world = with_traffic(
        "payments/rate=10 share.groups=packers:1 payments/share.groups=payers:2 share.auto.offset.reset=earliest \
         sqs.queue=standard queue.topic=payments",
        &[],
    )
    .play(END);
    for (topic, members) in world.topics().zip([1, 2]) {
        assert_eq!(topic.writes().share.processed, topic.writes().sent);
        assert_eq!(
            topic.share_groups()[0]
                .members
                .iter()
                .filter(|member| member.is_member)
                .count(),
            members
        );
    }
    let payments = world.beside_other_brokers();
    assert_eq!(payments.topic().name, "payments");
    assert_eq!(
        Readings::new(payments).value(Metric::SQS_PROCESSED, None),
        payments.writes().sent
    );
}

#[test]
fn a_busy_topic_slows_the_others_on_its_brokers() {
    let delay = |rate| {
        let settings = format!("broker.records.per.second=500 start.producers.ms=6000 payments/rate={rate}");
        let world = with_traffic(&settings, &[]).play(END);
        world.first().reads().latency.percentile_us(500)
    };
    assert!(delay(1_000) > 10 * delay(10));
}

#[test]
fn the_largest_run_delivers_every_record() {
    let names: Vec<String> = (2..=11).map(|n| format!("t{n}")).collect();
    let names = names.join(",");
    let world = with_traffic(
        &format!(
            "brokers=12 rate=5 partitions=10 orders/partitions=18 consumers=4 billing/consumers=60 \
             more.topics=payments,{names} billing/group.topics=payments,{names}"
        ),
        &[(16 * SECOND, "add-partitions:19"), (16 * SECOND, "consumers:5")],
    )
    .play(END);
    world.topics().for_each(assert_all_is_read);
    assert_eq!(world.topics().map(|topic| topic.partition_count()).sum::<u16>(), 128);
    assert_eq!(world.actions_without_effect(), 2);
}

#[test]
fn an_own_value_wins_over_a_later_one_for_all() {
    let mut setup = two("more.topics=payments,clicks payments/linger.ms=50").unwrap();
    set(&mut setup, "linger.ms=7").unwrap();
    let lingers: Vec<u64> = setup
        .topics
        .iter()
        .map(|topic| topic.producer.linger_us / 1_000)
        .collect();
    assert_eq!(lingers, [7, 50, 7]);
}

#[test]
fn the_first_topic_and_group_keep_their_own_values_to_themselves() {
    let mut setup = two("orders/linger.ms=50 readers/max.poll.records=9").unwrap();
    set(&mut setup, "more.topics=payments,clicks more.groups=billing:2,audit:1").unwrap();
    let read = |setup: &Setup, name| ScopedSetting::named(name).unwrap().read(setup);
    assert_eq!(
        ["clicks/linger.ms", "clicks/rate", "audit/max.poll.records"].map(|name| read(&setup, name)),
        ["5", "50", "500"]
    );
    set(&mut setup, "linger.ms=7").unwrap();
    assert_eq!(
        ["orders/linger.ms", "clicks/linger.ms", "linger.ms"].map(|name| read(&setup, name)),
        ["50", "7", "7"]
    );
}

#[test]
fn a_new_protocol_resets_what_it_refuses_in_each_group() {
    let mut setup = two("readers/session.timeout.ms=10000 billing/session.timeout.ms=20000").unwrap();
    assert_eq!(set(&mut setup, "group.protocol=consumer"), Ok(()));
}

#[test]
fn a_value_that_no_topic_would_take_is_refused() {
    let told = set(&mut two("orders/acks=1 payments/acks=1").unwrap(), "acks=0").unwrap_err();
    assert_eq!(
        told,
        "each topic has its own acks: write the topic in front, as orders/acks"
    );
}

#[test]
fn the_script_loses_what_a_chosen_setting_replaces_or_removes() {
    let mut setup = two("more.topics=payments,clicks clicks/rate=5").unwrap();
    let script = [
        "clicks-readers/consumers:1",
        "rate:9",
        "payments/rate:9",
        "billing/consumers:1",
        "clicks/rate:9",
    ];
    setup.commands = script.map(|action| (SECOND, parse_action(action).unwrap())).into();
    set(&mut setup, "rate=1 more.groups=").unwrap();
    let left: Vec<String> = setup
        .commands
        .iter()
        .filter_map(|(_, command)| write_action(command))
        .collect();
    assert_eq!(left, [script[0], script[4]]);
}

#[test]
fn a_new_topic_or_group_gets_no_setting_that_is_not_inherited() {
    let mut setup = two(
        "group.topics=payments consumers=5 share.groups=s:1 poison=key:a failure.percent=5 \
                         downstream=down sink.lock.ms=5 sink.delay.ms=5 failure.policy=skip order.repair=on",
    )
    .unwrap();
    setup.topics[0].producer.transactional_id = "first".into();
    setup.groups[0].application.output_topic = "results".to_owned();
    let stream = &mut setup.groups[0].application.stream;
    stream.operation = partitura_engine::apps::application::StreamOperation::Join;
    stream.table = "payments".to_owned();
    setup.topics[0].workload.late_percent = 5;
    setup.topics[0].producer.credentials = partitura_engine::wire::Credentials::ReadOnly;
    setup.topics[0].assignment.0 = vec![vec![1]];
    for (name, value) in [
        ("slow.records", "percent:1:100"),
        ("failure.times", "flaky:2"),
        ("retry.poison", "off"),
        ("failure.scope", "poll"),
        ("retry.commit", "before-ack"),
        ("retry.auto.offset.reset", "latest"),
        ("retry.wait", "sleep"),
        ("retry.producer", "acks:1"),
        ("retry.max.message.bytes", "500"),
        ("dead.letter.max.message.bytes", "500"),
        ("transaction.id.suffix", "none"),
        ("sink.name", "ledger"),
        ("sasl.username", "shop"),
        ("group.sasl.username", "alice"),
        ("created.by", "client"),
    ] {
        Setting::named(name).unwrap().apply(value, &mut setup).unwrap();
    }
    setup.topics.add("new");
    setup.groups.add("new", 3);
    for setting in Setting::all().filter(|setting| !setting.is_inherited() && !setting.is_name()) {
        assert_ne!(setting.read(&setup), setting.default(), "set {} above", setting.name);
        let of_new = ScopedSetting {
            setting,
            of: Some("new".to_owned()),
        };
        assert_eq!(of_new.read(&setup), setting.default(), "{of_new}");
    }
}

#[test]
fn a_mistake_names_its_topic_or_group() {
    for (settings, message) in [
        ("paymnts/acks=1", "paymnts/acks: there is no topic paymnts"),
        ("payments/brokers=4", "brokers cannot be set for one topic or group"),
        (
            "payments/replication.factor=4",
            "topic payments: replication.factor is 4",
        ),
        (
            "billing/group.topics=refunds",
            "group billing: group.topics: there is no topic refunds",
        ),
        ("payments/consumers=1", "payments/consumers: payments is a topic"),
        ("billing/acks=1", "billing/acks: billing is a group"),
        (
            "more.topics=payments,u u-readers/consumers=1",
            "u-readers/consumers: add u-readers to more.groups",
        ),
        ("more.topics=payments,a.b,a_b", "Kafka refuses a_b"),
        (
            "enable.idempotence=true payments/acks=1",
            "Kafka refuses enable.idempotence=true together with acks=1",
        ),
        ("partitions=65", "a run can have 128 partitions in all, not 130"),
        ("consumers=63", "a run can have 64 consumers in all, not 65"),
        (
            "more.topics=payments,orders-dlq failure.policy=in-place",
            "two topics are called orders-dlq",
        ),
        ("payments/share.groups=billing:1", "two groups are called billing"),
        (
            "group.topics=orders,payments failure.policy=in-place",
            "group readers: retry topics and dead letters",
        ),
    ] {
        let told = two(settings).unwrap_err();
        assert!(told.starts_with(message), "{settings}: {told}");
    }
}

#[test]
fn a_mistake_in_a_table_is_told_once_at_its_line() {
    for (right, wrong, message) in [
        (
            "replication.factor = 1",
            "replication.factor = 5",
            "topic clicks: replication.factor is 5",
        ),
        (
            "at = 30,",
            "at = 30, topic = \"clicks\",",
            "write the name in front of the action",
        ),
        ("acks = 1", "brokers = 5", "write it below [settings]"),
        (
            "consumers = 2",
            "linger.ms = 2",
            "linger.ms is not a setting of a single group",
        ),
        ("[\"clicks\"]", "[\"click\"]", "there is no topic click"),
        ("clicks/rate:50", "click/rate:50", "there is no topic click"),
        ("clicks/rate:50", "biling/consumers:1", "there is no group biling"),
        ("clicks/rate:50", "clicks/heal", "leave out clicks/"),
        ("topic = \"payments\"", "topic = \"pay\"", "there is no topic pay"),
        (
            "group = \"billing\"",
            "group = \"analytics\"",
            "the group analytics does not read orders",
        ),
    ] {
        let errors = Scenario::parse(&SHOP.replace(right, wrong)).unwrap_err();
        let line = SHOP.lines().position(|line| line.contains(right)).unwrap() + 1;
        let told: Vec<(usize, bool)> = errors
            .iter()
            .map(|error| (error.line, error.message.contains(message)))
            .collect();
        assert_eq!(told, [(line, true)], "{wrong}: {errors}");
    }
}

#[test]
fn a_new_group_cannot_take_the_name_of_a_share_group() {
    let world = with_traffic("share.groups=packers:1", &[(5 * SECOND, "group:packers:1")]).play(END);
    assert_eq!((world.actions_without_effect(), world.setup().groups.len()), (1, 2));
}
