//! The resources that an application needs, and the lines to them. A topic is a strip, and any other resource is a card.

use super::gate::Gate;
use super::layout::{ApplicationRow, PermissionLane, SecurityLayout};
use super::model::{Application, ApplicationRole};
use crate::destination::Destination;
use crate::drawing::{Click, LogPicture, Sheet, StripContent, turn_into};
use crate::rates::record_flow;
use partitura_draw::symbols::{self, SessionState, card, cursor};
use partitura_draw::{Course, Ink, Point, RecordLook, Rect, Shape, path_along};
use partitura_engine::sim::Focus;
use partitura_engine::trace::GroupStateName;
use partitura_engine::wire::{Acl, AclOperation, ResourceType};
use partitura_format::counted;
use partitura_run::derived::projections::system::{Party, RecordFlow};

const MAX_STRIP_HEIGHT: f64 = 56.0;
/// The distance between a strip and its line.
const LINE_GAP: f64 = 9.0;

/// Draws the resource of each permission that `application` needs, and the line to it.
pub(super) fn draw(sheet: &mut Sheet, application: &Application, row: &ApplicationRow, layout: &SecurityLayout) {
    let world = sheet.focus.world();
    for ((index, permission), lane) in application.permissions.iter().zip(&row.lanes) {
        let acl = &permission.acl;
        let id = format!("{}-{index}", application.name);
        let is_live = application.is_at_work && permission.is_held;
        let mut line = line_to(row, lane, layout);
        let has_records = matches!(acl.operation, AclOperation::Write | AclOperation::Read);
        match world.setup().find_topic(&acl.name) {
            Some(topic) if has_records && acl.resource_type == ResourceType::Topic => {
                let topic = application.focus_on(world.on_topic(topic));
                draw_topic(sheet, &id, topic, application, lane, &mut line, is_live);
            }
            _ => draw_other(sheet, &id, acl, application, lane),
        }
        // A width of 0 gives a dashed line and an arrowhead. Only the line is drawn.
        let shapes = sheet.edge(&line, if is_live { 3.0 } else { 0.0 });
        sheet.back.extend(shapes.into_iter().take(1));

        // The line is red up to the security check that refuses the application. TLS and SASL stop all its lines, but
        // the ACLs stop only those whose permission is missing.
        let refusing = layout.gates.iter().find(|(gate, _)| application.closed == Some(*gate));
        if let Some(&(gate, x)) = refusing
            && (gate != Gate::Acl || !permission.is_held)
        {
            let start = line[0].at(0.0);
            let to_gate = [Course::Arc(start, Point::new(x, start.y), 0.0)];
            // The first two courses of the line end at the permission's badge.
            let path = path_along(if gate == Gate::Acl { &line[..2] } else { &to_gate });
            sheet.layer(format!("{id}-refused"), vec![Ink::Bad.stroke(3.0).path(path)]);
        }
    }
}

/// Returns the line from an application's card to the resource in `lane`. It forks after the authentication.
fn line_to(row: &ApplicationRow, lane: &PermissionLane, layout: &SecurityLayout) -> Vec<Course> {
    let start = Point::new(row.card.right(), row.card.centre().y);
    let sasl = layout.gates.iter().find(|(gate, _)| *gate == Gate::Sasl);
    let fork = Point::new(sasl.map_or(start.x, |(_, x)| *x), start.y);
    let badge = Point::new(lane.badge.x, lane.badge.centre().y);
    vec![
        Course::Arc(start, fork, 0.0),
        Course::Horizontal(fork, badge),
        Course::Arc(badge, Point::new(lane.resource.x, badge.y), 0.0),
    ]
}

/// Draws the first partition of `topic` that has records, and continues `line` to it: to the log end for a writer, and
/// to the cursor for a reader. With `is_live`, a writer's records move along the line.
fn draw_topic(
    sheet: &mut Sheet,
    id: &str,
    topic: Focus,
    application: &Application,
    lane: &PermissionLane,
    line: &mut Vec<Course>,
    is_live: bool,
) {
    let y = lane.badge.centre().y;
    let bounds = lane.resource;
    let max_height = (0.24 * bounds.w).min(MAX_STRIP_HEIGHT);
    let name_height = 1.2 * sheet.font;
    // A writer's strip lies below its line, and a reader's above it.
    let (rect, name_y) = if application.writes() {
        let h = (bounds.bottom() - name_height - y - LINE_GAP).min(max_height);
        let rect = Rect {
            y: y + LINE_GAP,
            h,
            ..bounds
        };
        (rect, rect.bottom() + 0.6 * name_height)
    } else {
        let h = (y - 0.5 * LINE_GAP - bounds.y).min(max_height);
        (
            Rect {
                y: y - 0.5 * LINE_GAP - h,
                h,
                ..bounds
            },
            y + 0.7 * name_height,
        )
    };

    let name = &topic.topic().name;
    let logs = Vec::from_iter(topic.indexed_leaders_or_longest());
    let shown = logs
        .iter()
        .find(|(_, replica)| replica.log().records() > 0)
        .or(logs.first());
    let title = match shown {
        Some((index, _)) if topic.partition_count() > 1 => format!("{name} P{index}"),
        _ => name.clone(),
    };
    let label = sheet.text(rect.x, name_y, Ink::Text, title).strong().fit(rect.w);
    let mut shapes = vec![Shape::Text(label)];

    if let Some((&(index, replica), topic_id)) = shown.zip(topic.topic_id()) {
        let partition = topic_id.partition_at(index);
        let log = replica.log();
        let is_group = matches!(application.work, ApplicationRole::Reads(_));
        let read = if is_group {
            record_flow(sheet.run, Party::Group(topic.group), partition)
        } else {
            None
        };
        let next_unread = read.map_or(log.start(), RecordFlow::reached);
        let content = StripContent {
            offsets: log.start()..log.end(),
            cursor: None,
            per_s: f64::from(topic.rate()) / logs.len() as f64,
        };
        let shows_keys = false;
        let strip = sheet.strip(id, rect, sheet.cell_width(rect, log.end(), shows_keys), &content);
        let layer = format!("{id}-log");
        let picture = LogPicture {
            // The same record can be in several topics, so the topic tells its tiles apart.
            instance: topic.topic.0 as u16,
            shows_keys,
            shows_names: false,
            look: &|record| RecordLook::read_if(record.offset < next_unread),
            ..LogPicture::new(&layer, log, &strip)
        };
        let slot = picture.next_slot();
        sheet.log(&picture);
        let start = Point::new(bounds.x, y);
        if application.writes() {
            line.extend(turn_into(start, slot));
            if is_live {
                sheet.records_on_ribbon(Party::Producers, partition, line, slot);
            }
        } else {
            let x = strip.border(next_unread.0);
            line.extend(Course::through(
                &[start, Point::new(x, y), Point::new(x, rect.bottom())],
                LINE_GAP,
            ));
            shapes.push(cursor(x, rect, Ink::Text));
        }
    }
    sheet.layer(id, shapes);

    let stored = topic.writes().acknowledged + topic.writes().relayed;
    let description = format!("The topic “{name}” has got {}.", counted(stored, "record"));
    sheet.part_bounds(name, rect);
    sheet.say(description.clone());
    sheet
        .hotspot(
            format!("topic-{id}"),
            rect,
            description,
            Click::to(Destination::flow(topic)),
        )
        .value = Some(stored);
}

/// Draws the resource of `acl` as a card with its name. The card of a group also shows the session timer of a member,
/// which runs down while its heartbeats are refused.
fn draw_other(sheet: &mut Sheet, id: &str, acl: &Acl, application: &Application, lane: &PermissionLane) {
    let h = (lane.resource.h - 6.0).min(2.6 * sheet.font);
    let rect = Rect {
        y: lane.badge.centre().y - h / 2.0,
        h,
        ..lane.resource
    };
    let y = rect.centre().y;
    let is_down = false;
    let mut shapes = card(rect, is_down, None);
    let mut text_width = rect.w - 12.0;
    let group = sheet.focus.group_named(&acl.name).map(|(_, group)| group);
    // The label is `long` if that fits, and otherwise `name`.
    let mut name = format!("{}{}", acl.name, if acl.is_prefixed { "*" } else { "" });
    let mut long = format!("{} {name}", acl.resource_type.option());

    if acl.resource_type == ResourceType::Group
        && let Some(group) = group
    {
        let lacks_permission = application
            .permissions
            .iter()
            .any(|(_, own)| own.acl == *acl && !own.is_held);
        let is_refused = lacks_permission || !application.passes(Gate::Sasl);
        let session = application.nodes.iter().find_map(|node| group.session_of(*node));
        let left_us = session
            .as_ref()
            .map_or(0, |session| session.end.saturating_sub(sheet.now));
        let state = match (left_us > 0, is_refused) {
            (true, false) => Some(SessionState::Alive),
            (true, true) => Some(SessionState::Expiring),
            (false, true) => Some(SessionState::Over),
            (false, false) => None,
        };
        let is_rebalancing = group.state() != GroupStateName::Stable && group.members().next().is_some();
        if is_rebalancing && !is_refused {
            long = format!("{name} rebalances");
            name = "rebalancing".to_owned();
        } else if let Some(state) = state {
            // At least 1, because it is a divisor.
            let session_us = session.map_or(1, |session| (session.end - session.start).max(1));
            let centre = Point::new(rect.right() - h / 2.0, y);
            let countdown = (left_us / 1_000_000).to_string();
            shapes.extend(symbols::session(
                centre,
                0.4 * h,
                left_us as f64 / session_us as f64,
                state,
                Some(&countdown),
            ));
            // The timer takes a square at the right end of the card.
            text_width -= h - 6.0;
        }
    }

    let [long, short] = [long, name].map(|text| sheet.text(rect.x + 6.0, y, Ink::Text, text));
    shapes.push(Shape::Text(long.or(short, text_width)));
    sheet.layer(id, shapes);
}
