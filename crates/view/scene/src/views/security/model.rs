//! The applications of a run, with their permissions and what has become of their records.

use super::gate::Gate;
use crate::drawing::Sheet;
use crate::permissions;
use partitura_engine::base::{EventId, NodeId, TopicIndex};
use partitura_engine::sim::Focus;
use partitura_engine::trace::GroupStateName;
use partitura_engine::wire::{Acl, AclOperation, Proof};
use partitura_format::capitalised;
use partitura_lesson::Target;
use partitura_run::derived::why::PermissionStatus;

/// The producers of one topic, the consumers of one group, a consumer from the console, or other clients of one user.
pub(super) struct Application<'w> {
    /// `producers of orders`, `consumers of billing`.
    pub(super) name: String,
    pub(super) user: String,
    pub(super) work: ApplicationRole<'w>,
    pub(super) nodes: Vec<NodeId>,
    /// The application's permissions, each with its index among all permissions that the run needs.
    pub(super) permissions: Vec<(u16, PermissionStatus)>,
    /// The security check that refuses the application now, if any.
    pub(super) closed: Option<Gate>,
    /// The reason why authentication fails, or an empty string.
    pub(super) note: &'static str,
    /// Whether one of its consumers leads a group whose members read different topics.
    pub(super) is_leader: bool,
    /// Whether the application has tried to connect to a broker.
    pub(super) has_connected: bool,
    /// Whether the application is producing or consuming, as far as its permissions allow.
    pub(super) is_at_work: bool,
    /// The event and the message of the application's most recent exception.
    pub(super) exception: Option<(EventId, &'static str)>,
}

/// What an application does with records.
pub(super) enum ApplicationRole<'w> {
    /// The application writes to that topic.
    Writes(Focus<'w>),
    /// The application reads these topics.
    Reads(Vec<ReadTopic<'w>>),
    /// The picture shows only the application's permissions.
    Other,
}

/// A topic that an application reads.
pub(super) struct ReadTopic<'w> {
    /// The topic with the application's group.
    focus: Focus<'w>,
    /// The number of records that were read once, and again.
    pub(super) once: u64,
    pub(super) again: u64,
}

impl<'w> Application<'w> {
    /// Returns the applications that the open lesson step highlights, or else all that have started. An application is
    /// the producers of a topic, the consumers of a group, a console consumer, or the other clients of a user.
    pub(super) fn shown(sheet: &Sheet<'w>) -> Vec<Self> {
        let world = sheet.focus.world();
        let setup = world.setup();
        let needed = permissions::needed(world);
        let mut all = Vec::new();
        // The ACLs that belong to none of the applications so far.
        let mut unclaimed = needed.clone();
        let mut add = |name: String, work, nodes: Vec<NodeId>, acls: &[Acl]| {
            all.extend(Self::new(sheet, name, work, nodes, acls, &needed));
        };
        let highlights = sheet.style.highlights.iter();
        let is_highlighted = |name: &str, nodes: &[NodeId]| {
            highlights.clone().any(|highlight| match &highlight.target {
                Target::Part(part_name) => part_name == name,
                Target::Consumer(number) => nodes.contains(&NodeId::Consumer(*number)),
                _ => false,
            })
        };

        for topic in world.topics() {
            let acls = setup.permissions_of_producers(topic.topic);
            let name = format!("producers of {}", topic.topic().name);
            unclaimed.retain(|acl| !acls.contains(acl));
            if topic.topic().producers_start_us <= sheet.now || is_highlighted(&name, &[]) {
                let nodes = setup.producers_of(topic.topic).map(NodeId::Producer).collect();
                add(name, ApplicationRole::Writes(topic), nodes, &acls);
            }
        }

        // The number and the user name of each consumer that authenticates and has not ended.
        let mut consumers: Vec<(u8, &str)> = Vec::new();
        for number in (1..=world.consumer_count() as u8).filter(|number| world.is_alive(NodeId::Consumer(*number))) {
            let login = world.consumer(number).and_then(|client| client.config().login.as_ref());
            consumers.extend(login.map(|login| (number, &*login.user)));
        }
        for group in setup.group_indexes() {
            let mut acls = setup.permissions_of_group(group);
            let read = |topic: TopicIndex| {
                let focus = world.on(topic, group);
                // A record that is processed again either repeats its effect, or the sink ignores it.
                let again = focus.effects().repeated + focus.effects().ignored;
                let once = focus.reads().processed.saturating_sub(again);
                ReadTopic { focus, once, again }
            };
            let is_member = |(number, user): &mut (u8, &str)| {
                world.application_of(NodeId::Consumer(*number)) == Some(group) && *user == setup.user_of_group(group)
            };
            // Each group takes its members out of `consumers`.
            let members = consumers.extract_if(.., is_member);
            let nodes: Vec<NodeId> = members.map(|(number, _)| NodeId::Consumer(number)).collect();
            if let Some(first) = nodes.first() {
                // The first member stands for all.
                acls.extend(permissions::of_consumer(first.number(), world));
                let work = ApplicationRole::Reads(setup.topics_of(group).into_iter().map(read).collect());
                add(
                    format!("consumers of {}", setup.groups[group].name()),
                    work,
                    nodes,
                    &acls,
                );
            }
            unclaimed.retain(|acl| !acls.contains(acl));
        }

        // The consumers that are left are from the console.
        for (number, _) in consumers {
            let acls = permissions::of_consumer(number, world);
            unclaimed.retain(|acl| !acls.contains(acl));
            let read = world.consumer_app(number).and_then(|app| {
                let topic = setup.find_topic(app.consumer().config().topics.first()?)?;
                Some(ReadTopic {
                    focus: world.on_topic(topic),
                    once: app.printer().count,
                    again: 0,
                })
            });
            add(
                format!("consumer {number}"),
                ApplicationRole::Reads(read.into_iter().collect()),
                vec![NodeId::Consumer(number)],
                &acls,
            );
        }

        // Each user with ACLs that no application above needs gets an entry too.
        for (index, acls) in unclaimed.chunk_by(|a, b| a.principal == b.principal).enumerate() {
            add(
                format!("other clients {}", index + 1),
                ApplicationRole::Other,
                Vec::new(),
                acls,
            );
        }

        if all.iter().any(|one| is_highlighted(&one.name, &one.nodes)) {
            all.retain(|one| is_highlighted(&one.name, &one.nodes));
        }
        all
    }

    /// Builds the application whose clients are `nodes`. It needs `acls`, out of those `needed` by the whole run.
    /// `None` if it needs none.
    fn new(
        sheet: &Sheet,
        name: String,
        work: ApplicationRole<'w>,
        nodes: Vec<NodeId>,
        acls: &[Acl],
        needed: &[Acl],
    ) -> Option<Self> {
        let world = sheet.focus.world();
        let refusals = &sheet.run.projections().watch.refusals;
        let mut permissions: Vec<(u16, PermissionStatus)> = Vec::new();
        for (index, acl) in (0..).zip(needed).filter(|(_, acl)| acls.contains(acl)) {
            permissions.push((index, PermissionStatus::new(acl.clone(), world)));
        }

        // A client of the application that has lately failed to authenticate.
        let unauthenticated = refusals
            .unauthenticated(sheet.now)
            .find(|client| nodes.contains(client));
        // What a producer authenticates with. Any other client that fails is shown with a wrong password.
        let proof = |node: NodeId| match node {
            NodeId::Producer(number) => Some(&world.producer(number)?.login()?.proof),
            _ => None,
        };
        // A denial counts only while the permission is still missing.
        let mut denied = refusals.denied().filter(|(client, _)| nodes.contains(client));
        let is_denied = denied.any(|(_, permission)| !PermissionStatus::for_denied(permission, world).is_held);
        // Which security check refuses the application, and why.
        let (closed, note) = match unauthenticated.map(proof) {
            Some(Some(Proof::ExpiredCertificate)) => (Some(Gate::Tls), "expired"),
            Some(Some(Proof::NoPassword)) => (Some(Gate::Sasl), "no SASL"),
            Some(_) => (Some(Gate::Sasl), "wrong password"),
            None => (is_denied.then_some(Gate::Acl), ""),
        };

        let group = |node: &NodeId| world.group_named(world.group_of(*node)?).map(|(_, group)| group);
        let leads = |node: &NodeId| group(node).is_some_and(|group| group.leading_node() == Some(*node));
        // A leader matters only if it must describe the topics of other members.
        let describes = acls.iter().any(|acl| acl.operation == AclOperation::Describe);
        let is_member = |node: &NodeId| {
            group(node)
                .is_some_and(|group| group.state() == GroupStateName::Stable && group.session_of(*node).is_some())
        };
        let works = match &work {
            ApplicationRole::Writes(topic) => topic.writes().acknowledged > 0 && topic.rate() > 0,
            _ => nodes.iter().any(is_member),
        };
        let has_started = match &work {
            ApplicationRole::Writes(topic) => topic.topic().producers_start_us <= sheet.now,
            _ => true,
        };
        let exception = |node: &NodeId| refusals.exception(*node, closed.is_some(), sheet.now);
        let (_, first_permission) = permissions.first()?;
        Some(Self {
            name,
            user: first_permission.acl.user().to_owned(),
            work,
            exception: nodes.iter().find_map(exception).map(|(event, text)| (event.id, text)),
            is_leader: describes && nodes.iter().any(leads),
            permissions,
            closed,
            note,
            has_connected: has_started && !nodes.is_empty(),
            is_at_work: works && unauthenticated.is_none(),
            nodes,
        })
    }

    pub(super) fn writes(&self) -> bool {
        matches!(self.work, ApplicationRole::Writes(_))
    }

    /// Returns `topic` with the group that reads it for this application, if there is one.
    pub(super) fn focus_on(&self, topic: Focus<'w>) -> Focus<'w> {
        let ApplicationRole::Reads(topics) = &self.work else {
            return topic;
        };
        let mut own = topics.iter().map(|read| read.focus);
        own.find(|own| own.topic == topic.topic).unwrap_or(topic)
    }

    /// Whether the application passes the authentication check `gate` and every check before it.
    pub(super) fn passes(&self, gate: Gate) -> bool {
        self.closed.is_none_or(|closed| gate < closed)
    }

    pub(super) fn sentence(&self) -> String {
        let mut text = format!("{}, as the user {}.", capitalised(&self.name), self.user);
        if let Some(gate) = self.closed {
            text += &format!(" The gate {} refuses them.", gate.name());
        }
        text
    }
}
