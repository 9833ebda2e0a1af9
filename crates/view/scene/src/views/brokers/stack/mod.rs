//! The replicas of one partition, stacked with their offsets aligned. The producer's ribbon leads to the leader, the
//! followers fetch from it, and each broker's heartbeats go up to the controller.

mod buffer;
mod crowns;
mod frames;
mod head;
mod layout;
mod logs;
mod routes;

use super::descriptions;
use super::partition::{PartitionRow, RowCandidates};
use super::replica::Replica;
use super::{consumer, isr, traffic};
use crate::drawing::Sheet;
use crate::target::Target;
use layout::{Layout, Shelf};
use partitura_draw::Strip;
use partitura_engine::base::{BrokerId, Offset};
use partitura_engine::observe::ConsumerView;
use partitura_run::derived::milestone::{About, MilestoneStep};
use partitura_run::time::holds::Hold;

/// Up to this many brokers all get a row, even those without a replica.
pub(crate) const MAX_BROKERS: usize = 4;

/// The data and the layout from which all parts of the stack are drawn.
struct Stack<'v> {
    row: PartitionRow<'v>,
    layout: Layout<'v>,
    /// The replicas, the leader first, each with its strip.
    replicas: Vec<(Replica<'v>, Strip)>,
    /// The consumer that owns the partition, if consumers are drawn.
    owner: Option<&'v ConsumerView>,
    /// The next offset of the group, if consumers are drawn.
    cursor: Option<Offset>,
}

impl Stack<'_> {
    fn shelf(&self, broker: BrokerId) -> Option<&Shelf<'_>> {
        self.layout.shelves.iter().find(|shelf| shelf.broker.id == broker)
    }

    fn replica(&self, broker: BrokerId) -> Option<&(Replica<'_>, Strip)> {
        self.replicas.iter().find(|(replica, _)| replica.broker.id == broker)
    }

    /// The hold that the playback is in, if that shows this milestone of this partition.
    fn hold(&self, sheet: &Sheet, kind: MilestoneStep) -> Option<Hold> {
        let hold = sheet.run.hold()?;
        let index = self.row.partition.index;
        let is_own = matches!(hold.milestone.about, About::Failover { partition, .. } if partition == index);
        (is_own && hold.step == kind).then_some(hold)
    }

    /// The broker that has the crown. Without a leader, it stays with the last one.
    fn crowned(&self, sheet: &Sheet) -> Option<BrokerId> {
        let change = sheet.run.projections().leader_change(self.row.partition.index);
        self.row.partition.leader.or(change.map(|change| change.from))
    }
}

/// Draws one partition of the `candidates` as a stack: the logs of its replicas one below the other, with their offsets
/// aligned.
pub(super) fn draw<'v>(sheet: &mut Sheet<'v>, candidates: RowCandidates<'v>) {
    sheet.emphasise_logs();
    let is_opened = candidates.is_opened;
    // Take one row, for a partition that is pinned or else worst off, and ignore the others.
    let (mut rows, _) = candidates.split(sheet, 1);
    let Some(row) = rows.pop() else {
        return sheet.nothing_to_show("The topic does not exist.");
    };

    let layout = Layout::new(sheet, &row);
    let partition = row.partition;
    // The layout gives the consumer's card no width if it is not drawn.
    let has_consumers = layout.card.w > 0.0;
    let consumers: &[ConsumerView] = if has_consumers {
        &sheet.shown.view.consumers
    } else {
        &[]
    };
    let owner = consumers
        .iter()
        .find(|consumer| consumer.owned.iter().any(|owned| owned.partition == partition.index));
    // The cursor marks the next offset that the group reads. Without an owner, that is the committed offset.
    let cursor = if has_consumers {
        partition.progress.position.or(partition.progress.committed)
    } else {
        None
    };

    let replicas = Replica::all(sheet, &row);
    // A shelf is the row of one broker. A replica without one is not drawn.
    let strip = |replica: &Replica| {
        let shelf = layout
            .shelves
            .iter()
            .find(|shelf| shelf.broker.id == replica.broker.id)?;
        let shows_keys = true;
        let shared = Replica::strip(sheet, &row, &replicas, cursor, shelf.strip, shows_keys);
        Some(replica.frozen(sheet, shared))
    };
    let strips = Vec::from_iter(replicas.iter().map(strip));
    let with_strip = |(replica, strip): (Replica<'v>, Option<Strip>)| Some((replica, strip?));
    let stack = Stack {
        replicas: replicas.into_iter().zip(strips).filter_map(with_strip).collect(),
        row,
        layout,
        owner,
        cursor,
    };
    descriptions::describe(sheet, std::slice::from_ref(&stack.row), None, has_consumers);

    // From back to front.
    let frames = Vec::from_iter(stack.layout.shelves.iter().map(|shelf| (shelf.broker.id, shelf.frame)));
    let has_label = true;
    isr::draw(sheet, partition, &frames, stack.layout.isr_margin(), has_label);
    let hearts = frames::draw(sheet, &stack);
    let card = routes::card(sheet, &stack);
    let routes = routes::draw(sheet, &stack, card);
    logs::draw(sheet, &stack);
    crowns::draw(sheet, &stack);
    head::draw(sheet, &stack, is_opened);
    if let Some(consumer) = owner.or(consumers.first()) {
        consumer::draw(sheet, consumer, card);
        sheet.target(Target::Group, card);
    }
    traffic::draw_messages(sheet, &routes, hearts, sheet.font);
}
