//! Real clients, played by hand.
