//! Draws each site with its broker, and the last records of its replica.

use super::layout::Layout;
use super::model::{Site, Stretched};
use crate::drawing::{Click, LogPicture, Sheet, StoredRecord, StripContent};
use crate::target::Target;
use partitura_draw::symbols::{CrownState, card, crown, machines, ring};
use partitura_draw::{Ink, Point, Rect, Shape, around, between, text_at};

/// Draws the background of each site. The backgrounds of sites that are close together merge.
pub(super) fn draw_grounds(sheet: &mut Sheet, layout: &Layout, model: &Stretched) {
    let rects = model.sites.iter().zip(layout.sites);
    let ground = |(_, rect): (&Site, Rect)| Ink::Cell.fill().rect(rect.inset(-layout.ground), 11.0 + layout.ground);
    sheet.layer("grounds", rects.map(ground).collect());
}

/// Draws the card of each site's broker, with its header and the log of its replica.
pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, model: &Stretched) {
    let logs = Vec::from_iter(model.sites.iter().map(|site| site.log));
    let content = StripContent::aligned(&logs, sheet.focus.rate().into());
    for (index, (site, rect)) in model.sites.iter().zip(layout.sites).enumerate() {
        let id = sheet.shown.view.broker_ids.of(site.broker);
        let leads = model.leader == Some(index);
        let mut shapes = card(rect, site.is_down, None);
        shapes.extend(head(site, rect, &format!("broker {id}"), leads, sheet.font));
        sheet.layer(format!("site-{index}"), shapes);
        draw_records(sheet, layout, model, index, &content);
        let state = match (site.is_down, leads, site.is_in_sync) {
            (true, ..) => "is down".to_owned(),
            (_, true, _) => format!("leads P{}", model.partition),
            (_, _, true) => "follows, and is in sync".to_owned(),
            _ => "is not in sync".to_owned(),
        };
        let description = format!("Broker {id} in rack {} {state}.", site.rack);
        sheet.target(Target::Broker(site.broker), rect);
        sheet.say(description.clone());
        sheet.hotspot(
            format!("site-{id}"),
            rect,
            description,
            Click::on(Target::Broker(site.broker)),
        );
    }
}

fn lane_of(site: Rect) -> Rect {
    let pad = 0.08 * site.h;
    Rect::new(
        site.x + pad + 2.0,
        site.y + 0.45 * site.h,
        site.w - 2.0 * pad - 4.0,
        0.45 * site.h,
    )
}

/// Draws a site's header: a machine, the broker's name, and the crown of a leader. While the broker's session runs out,
/// a countdown ring replaces the machine.
fn head(site: &Site, rect: Rect, name: &str, leads: bool, font: f64) -> Vec<Shape> {
    let y = rect.y + 0.22 * rect.h;
    let size = 0.24 * rect.h;
    let centre = Point::new(lane_of(rect).x + 0.6 * size, y);
    let mut shapes = match site.session_left {
        Some(left) => ring(centre, 0.55 * size, left, Ink::Bad).to_vec(),
        // The symbol is a stack of two servers.
        None => machines(centre, size, 2, if site.is_down { Ink::Bad } else { Ink::Soft }),
    };
    let x = centre.x + 0.9 * size;
    let crown_x = rect.right() - 0.6 * size - 14.0;
    let label = |text: String| text_at(x, y, font, text).strong();
    // The rack is left out if the text would reach the crown.
    let title = label(format!("{name}, rack {}", site.rack)).or(label(name.to_owned()), crown_x - 0.6 * size - x);
    shapes.push(Ink::Text.text(title));
    if leads {
        let state = if site.is_down {
            CrownState::Unresponsive
        } else {
            CrownState::Active
        };
        shapes.push(crown(Point::new(crown_x, y), 1.2 * size, state));
    }
    shapes
}

/// Draws the log of a replica, and the records in flight to it. A replica that is in sync is green.
fn draw_records(sheet: &mut Sheet, layout: &Layout, model: &Stretched, index: usize, content: &StripContent) {
    let site = &model.sites[index];
    let lane = lane_of(layout.sites[index]);
    let shows_keys = true;
    let cell_width = sheet.cell_width(lane, content.offsets.end, shows_keys);
    let strip = sheet.strip("replicas", lane, cell_width, content);
    // All replicas have the same records, so the broker tells their tiles apart.
    let instance = u16::from(site.broker.0);
    let leads = model.leader == Some(index);
    sheet.log(&LogPicture {
        instance,
        symptom: (site.is_in_sync && !site.is_down).then_some(Ink::Ok),
        shows_names: leads,
        ..LogPicture::new(&format!("replica-{index}"), site.log, &strip)
    });

    if leads {
        return;
    }
    let (Some((records, progress)), Some(leader)) = (site.incoming, model.leader) else {
        return;
    };
    let (from, to) = layout.link(leader, index);
    let slot = strip.slot(strip.border(site.log.end().0));
    let rect = around(between(from, to, progress), slot.w, slot.h);
    // One tile stands for the batch in flight: its first record, which the leader has at the follower's log end.
    if records > 0
        && let Some(record) = StoredRecord::at(model.sites[leader].log, site.log.end())
    {
        let tile = sheet.keyed_tile(record.id, instance, rect, shows_keys).without_name();
        sheet.record_once(tile.placed_from(from));
    }
}
