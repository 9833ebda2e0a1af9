//! The view *Clients*: the effects of a client's identity. It has three pictures: the quota of its `client.id`, the
//! holder of its `transactional.id`, and the traffic between its zone and the others.

mod parts;
mod quotas;
#[cfg(test)]
mod tests;
mod transactional_ids;
mod zones;

use crate::choices::ClientsPicture;
use crate::drawing::Sheet;

pub(super) fn draw(sheet: &mut Sheet) {
    let usual = || ClientsPicture::from_setup(sheet.focus.setup());
    match sheet.request.choices.clients.unwrap_or_else(usual) {
        ClientsPicture::Quotas => quotas::draw(sheet),
        ClientsPicture::TransactionalIds => transactional_ids::draw(sheet),
        ClientsPicture::Zones => zones::draw(sheet),
    }
}
