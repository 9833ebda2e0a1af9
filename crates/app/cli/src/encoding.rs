//! `--as`: the encoding of keys on the command line.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use partitura_engine::base::KeyEncoding;

/// Parses the name of an encoding. The help lists all names.
pub(crate) fn parser() -> impl TypedValueParser<Value = KeyEncoding> {
    let values = KeyEncoding::ALL.map(|encoding| PossibleValue::new(encoding.name()).help(about(encoding)));
    PossibleValuesParser::new(values).map(|name| KeyEncoding::named(&name).unwrap_or_default())
}

fn about(encoding: KeyEncoding) -> &'static str {
    match encoding {
        KeyEncoding::Text => "the text in UTF-8, as Java's StringSerializer and UUIDSerializer write it",
        KeyEncoding::Hex => "bytes in hexadecimal: 0000002a",
        KeyEncoding::Base64 => "bytes in Base64: AAAAKg==",
        KeyEncoding::Int => "a whole number in 4 bytes, as IntegerSerializer writes it",
        KeyEncoding::Long => "a whole number in 8 bytes, as LongSerializer writes it",
        KeyEncoding::Uuid => "the 16 bytes of a UUID; Java's UUIDSerializer writes text instead",
        KeyEncoding::Escaped => r"text, with escapes for non-text bytes: \x00\x2a",
    }
}
