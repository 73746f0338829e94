// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

/// SHA-512 (FIPS 180-4) of exactly 96 bytes, which is one block: all that Ed25519 needs for a message of 32 bytes.
library Sha512 {
    bytes private constant INITIAL_STATE =
        hex"6a09e667f3bcc908_bb67ae8584caa73b_3c6ef372fe94f82b_a54ff53a5f1d36f1"
        hex"510e527fade682d1_9b05688c2b3e6c1f_1f83d9abfb41bd6b_5be0cd19137e2179";

    bytes private constant ROUND_CONSTANTS =
        hex"428a2f98d728ae22_7137449123ef65cd_b5c0fbcfec4d3b2f_e9b5dba58189dbbc"
        hex"3956c25bf348b538_59f111f1b605d019_923f82a4af194f9b_ab1c5ed5da6d8118"
        hex"d807aa98a3030242_12835b0145706fbe_243185be4ee4b28c_550c7dc3d5ffb4e2"
        hex"72be5d74f27b896f_80deb1fe3b1696b1_9bdc06a725c71235_c19bf174cf692694"
        hex"e49b69c19ef14ad2_efbe4786384f25e3_0fc19dc68b8cd5b5_240ca1cc77ac9c65"
        hex"2de92c6f592b0275_4a7484aa6ea6e483_5cb0a9dcbd41fbd4_76f988da831153b5"
        hex"983e5152ee66dfab_a831c66d2db43210_b00327c898fb213f_bf597fc7beef0ee4"
        hex"c6e00bf33da88fc2_d5a79147930aa725_06ca6351e003826f_142929670a0e6e70"
        hex"27b70a8546d22ffc_2e1b21385c26c926_4d2c6dfc5ac42aed_53380d139d95b3df"
        hex"650a73548baf63de_766a0abb3c77b2a8_81c2c92e47edaee6_92722c851482353b"
        hex"a2bfe8a14cf10364_a81a664bbc423001_c24b8b70d0f89791_c76c51a30654be30"
        hex"d192e819d6ef5218_d69906245565a910_f40e35855771202a_106aa07032bbd1b8"
        hex"19a4c116b8d2d0c8_1e376c085141ab53_2748774cdf8eeb99_34b0bcb5e19b48a8"
        hex"391c0cb3c5c95a63_4ed8aa4ae3418acb_5b9cca4f7763e373_682e6ff3d6b2b8a3"
        hex"748f82ee5defb2fc_78a5636f43172f60_84c87814a1f0ab72_8cc702081a6439ec"
        hex"90befffa23631e28_a4506cebde82bde9_bef9a3f7b2c67915_c67178f2e372532b"
        hex"ca273eceea26619c_d186b8c721c0c207_eada7dd6cde0eb1e_f57d4f7fee6ed178"
        hex"06f067aa72176fba_0a637dc5a2c898a6_113f9804bef90dae_1b710b35131c471b"
        hex"28db77f523047d84_32caab7b40c72493_3c9ebe0a15c9bebc_431d67c49c100d4c"
        hex"4cc5d4becb3e42b6_597f299cfc657e2a_5fcb6fab3ad6faec_6c44198c4a475817";

    function hash(bytes32 first, bytes32 second, bytes32 third) internal pure returns (bytes32 head, bytes32 tail) {
        // The padding is a one bit, zeros, and the message's length in bits.
        uint64[80] memory schedule = _schedule(abi.encodePacked(first, second, third, uint8(0x80), uint248(96 * 8)));
        bytes memory constants = ROUND_CONSTANTS;
        bytes memory initial = INITIAL_STATE;
        // slither-disable-next-line uninitialized-local
        uint64[8] memory state;
        unchecked {
            for (uint256 i = 0; i < 8; i++) {
                state[i] = _word(initial, i);
            }
            for (uint256 i = 0; i < 80; i++) {
                _round(state, schedule[i] + _word(constants, i));
            }
            for (uint256 i = 0; i < 4; i++) {
                head = (head << 64) | bytes32(uint256(state[i] + _word(initial, i)));
                tail = (tail << 64) | bytes32(uint256(state[i + 4] + _word(initial, i + 4)));
            }
        }
    }

    function _schedule(bytes memory padded) private pure returns (uint64[80] memory w) {
        unchecked {
            for (uint256 i = 0; i < 16; i++) {
                w[i] = _word(padded, i);
            }
            for (uint256 i = 16; i < 80; i++) {
                uint64 x = w[i - 15];
                uint64 y = w[i - 2];
                w[i] = w[i - 16] + (_rotate(x, 1) ^ _rotate(x, 8) ^ (x >> 7)) + w[i - 7]
                    + (_rotate(y, 19) ^ _rotate(y, 61) ^ (y >> 6));
            }
        }
    }

    function _round(uint64[8] memory s, uint64 input) private pure {
        unchecked {
            uint64 a = s[0];
            uint64 e = s[4];
            uint64 t1 = s[7] + (_rotate(e, 14) ^ _rotate(e, 18) ^ _rotate(e, 41)) + ((e & s[5]) ^ (~e & s[6])) + input;
            uint64 t2 = (_rotate(a, 28) ^ _rotate(a, 34) ^ _rotate(a, 39)) + ((a & s[1]) ^ (a & s[2]) ^ (s[1] & s[2]));
            for (uint256 i = 7; i > 0; i--) {
                s[i] = s[i - 1];
            }
            s[4] += t1;
            s[0] = t1 + t2;
        }
    }

    function _rotate(uint64 x, uint64 bits) private pure returns (uint64) {
        unchecked {
            return (x >> bits) | (x << (64 - bits));
        }
    }

    /// The big-endian word of 8 bytes with this index.
    function _word(bytes memory data, uint256 index) private pure returns (uint64 word) {
        // solhint-disable-next-line no-inline-assembly
        assembly ("memory-safe") {
            word := shr(192, mload(add(add(data, 32), mul(index, 8))))
        }
    }
}
