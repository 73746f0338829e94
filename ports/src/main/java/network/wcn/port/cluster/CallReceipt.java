package network.wcn.port.cluster;

/**
 * The blockchain's receipt for a transaction, which commands show: its hash and the gas used, which
 * is 0 on a backend without gas.
 */
public record CallReceipt(String transaction, long gasUsed) {}
