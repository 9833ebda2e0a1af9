//! The structs inside facts, as fields of text templates.

use crate::base::PartitionId;
use crate::text::{Field, FieldValue};
use crate::trace::{Sent, ShareFact};

/// Implements [`Field`] for structs by delegating to the listed fields.
macro_rules! parts {
    ($($type:ident { $($part:ident),* })*) => {$(
        impl Field for $type {
            fn tell(self, _: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue)) {
                $(self.$part.tell(stringify!($part), tell);)*
            }

            #[inline(always)]
            fn partition(self) -> Option<PartitionId> {
                None$(.or(self.$part.partition()))*
            }
        }
    )*};
}

parts! {
    Sent { to, api, partition, more, acks, offset, records, error }
    ShareFact { step, member, partition, first, records, delivery_count }
}
